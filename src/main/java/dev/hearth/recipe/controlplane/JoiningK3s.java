// SPDX-License-Identifier: Apache-2.0
package dev.hearth.recipe.controlplane;

import dev.hearth.domain.cluster.ClusterSpec;
import dev.hearth.domain.cluster.NodeSpec;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.domain.release.Releases;
import dev.hearth.engine.plan.StepContext;
import dev.hearth.node.NodeFacts;
import dev.hearth.recipe.shared.Keys;
import dev.hearth.recipe.shared.Ports;
import dev.hearth.recipe.shared.Standing;
import java.util.Map;
import java.util.Optional;

/**
 * Which k3s a machine without data gets: the planned one, but no other minor than runs, and in a cluster of other hands
 * the very one (docs/adr/0030).
 */
record JoiningK3s(ClusterSpec spec, Releases.K3s planned, Ports ports) {
    /** @throws ProblemException ADOPTED_OTHER_VERSION when nobody knows where to get that one */
    Releases.K3s in(StepContext context) throws ProblemException, InterruptedException {
        if (!spec.adopted()) {
            Optional<NodeSpec> member = spec.servers().stream()
                    .filter(server -> context.find(Keys.facts(server.name()))
                            .map(NodeFacts::k3s)
                            .filter(k3s -> k3s.active() && k3s.serverData())
                            .isPresent())
                    .findFirst();
            return member.isEmpty()
                    ? planned
                    : ports.shell(member.get())
                            .k3sVersion()
                            .map(planned::beside)
                            .orElse(planned);
        }
        Standing standing = context.require(Keys.STANDING);
        String runs = ports.shell(standing.lead()).k3sVersion().orElse(planned.version());
        return planned.at(runs)
                .orElseThrow(() -> Problem.blocking(
                                ProblemCode.ADOPTED_OTHER_VERSION,
                                Map.of("node", standing.lead().name(), "found", runs, "required", planned.version()))
                        .asException());
    }
}
