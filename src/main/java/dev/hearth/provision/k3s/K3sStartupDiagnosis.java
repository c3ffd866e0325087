// SPDX-License-Identifier: Apache-2.0
package dev.hearth.provision.k3s;

import dev.hearth.domain.cluster.NodeSpec;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.engine.plan.StepContext;
import dev.hearth.node.NodeClient;
import dev.hearth.node.SystemdUnitState;
import dev.hearth.provision.context.OutputKeys;
import dev.hearth.provision.k3s.config.NodeConfigs;
import java.util.Optional;

/** Diagnoses a k3s service that does not start. */
final class K3sStartupDiagnosis {
    private K3sStartupDiagnosis() {}

    /**
     * Returns a cause that waiting cannot fix. The journal is searched once the service has restarted twice since
     * Hearth started it, because an older or first failure may be transient. The exception is a server that etcd knows
     * under another IP address: k3s never exits in that case and only logs the error repeatedly.
     */
    static Optional<Problem> findFatalCause(
            StepContext context, NodeSpec node, NodeClient shell, SystemdUnitState state)
            throws ProblemException, InterruptedException {
        if (!context.wasApplied() || state.isRunning()) {
            return Optional.empty();
        }
        boolean failing = state.restarts() >= 2 || state.activeState().equals("failed");
        boolean member = context.find(OutputKeys.facts(node.name()))
                .filter(facts -> facts.k3s().etcdMember())
                .isPresent();
        return failing || member
                ? shell.findFailureInJournal(NodeConfigs.unitName(node))
                        .filter(problem -> failing || problem.code() == ProblemCode.K3S_NOT_MEMBER)
                : Optional.empty();
    }
}
