// SPDX-License-Identifier: Apache-2.0
package dev.hearth.recipe.shared;

import dev.hearth.domain.cluster.ClusterSpec;
import dev.hearth.domain.cluster.NodeSpec;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.engine.plan.Change;
import dev.hearth.engine.plan.Probe;
import dev.hearth.engine.plan.StepContext;
import dev.hearth.node.K3sPaths;
import dev.hearth.node.NodeFacts;
import dev.hearth.node.SnapshotCommands;
import java.util.List;
import java.util.stream.Collectors;

/**
 * What a restore leaves that was cut short while it took its marks away. The server that it began on loses its mark
 * first: where only others have one, each with data again, they have all joined the restored cluster, and nothing is
 * left to be done.
 */
public final class EndedRestore {
    private EndedRestore() {}

    /**
     * Servers whose marks say nothing any more; none while a restore is under way, or may be on a server that could not
     * be looked at.
     */
    public static List<NodeSpec> marked(ClusterSpec spec, StepContext context) {
        boolean ended = spec.servers().stream()
                .allMatch(server -> context.find(Keys.facts(server.name()))
                        .map(NodeFacts::k3s)
                        .filter(EndedRestore::through)
                        .isPresent());
        return ended
                ? spec.servers().stream()
                        .filter(server -> context.require(Keys.facts(server.name()))
                                .k3s()
                                .restore()
                                .isPresent())
                        .toList()
                : List.of();
    }

    private static boolean through(NodeFacts.ExistingK3s k3s) {
        return k3s.restore().isEmpty() || (k3s.restore().get().isCleared() && k3s.member());
    }

    public static Probe left(List<NodeSpec> marked) {
        return new Probe.Drifted(
                "a restore has ended, its marks are left on "
                        + marked.stream().map(NodeSpec::name).collect(Collectors.joining(", ")),
                marked.stream()
                        .map(server -> new Change(Change.Verb.REMOVE, K3sPaths.RESTORE, server.name()))
                        .toList());
    }

    public static void forget(List<NodeSpec> marked, Ports ports) throws ProblemException, InterruptedException {
        for (NodeSpec server : marked) {
            ports.shell(server).done(SnapshotCommands.forget());
        }
    }
}
