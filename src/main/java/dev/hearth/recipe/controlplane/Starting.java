// SPDX-License-Identifier: Apache-2.0
package dev.hearth.recipe.controlplane;

import dev.hearth.domain.cluster.NodeSpec;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.engine.plan.StepContext;
import dev.hearth.node.NodeShell;
import dev.hearth.node.UnitState;
import dev.hearth.recipe.shared.Keys;
import java.util.Optional;

/** What a service that does not come up says of it. */
final class Starting {
    private Starting() {}

    /**
     * The cause that waiting does not mend. It is looked for once the service has come back twice since we started it:
     * an older failure, or the first one, may be over. A member that etcd does not know at its address never ends: k3s
     * only says so, over and over.
     */
    static Optional<Problem> cause(StepContext context, NodeSpec node, NodeShell shell, UnitState state)
            throws ProblemException, InterruptedException {
        if (!context.acted() || state.running()) {
            return Optional.empty();
        }
        boolean failing = state.restarts() >= 2 || state.active().equals("failed");
        boolean member = context.find(Keys.facts(node.name()))
                .filter(facts -> facts.k3s().member())
                .isPresent();
        return failing || member
                ? shell.journalSign(Configs.unit(node))
                        .filter(sign -> failing || sign.code() == ProblemCode.K3S_NOT_MEMBER)
                : Optional.empty();
    }
}
