// SPDX-License-Identifier: Apache-2.0
package dev.hearth.recipe.shared;

import dev.hearth.domain.cluster.ClusterSpec;
import dev.hearth.domain.cluster.NodeSpec;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.domain.secret.Secret;
import dev.hearth.engine.plan.StepContext;
import dev.hearth.port.ClusterApi;
import dev.hearth.port.NodeStatus;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Nodes that a cluster has and a plan has not, as another computer may have added. */
public final class Outsiders {
    private Outsiders() {}

    /**
     * The nodes as the cluster has them. The VIP is asked too, with what a server keeps that does not run: those that
     * the plan has not may be who answers there.
     *
     * @return empty where nobody answers
     * @throws ProblemException when somebody answers and does not say
     */
    public static Optional<List<NodeStatus>> nodes(ClusterSpec spec, Ports ports, StepContext context)
            throws ProblemException, InterruptedException {
        @Nullable ProblemException refusal = null;
        for (NodeSpec server : spec.servers().stream()
                .filter(node -> context.find(Keys.facts(node.name())).isPresent())
                .toList()) {
            Optional<Secret> kubeconfig = ports.shell(server).kubeconfig();
            if (kubeconfig.isPresent()) {
                try {
                    return Optional.of(AnyServer.ask(spec, ports, kubeconfig.get(), ClusterApi::nodes));
                } catch (ProblemException e) {
                    if (AnyServer.silent(e)) {
                        return Optional.empty();
                    }
                    refusal = e;
                }
            }
        }
        if (refusal != null) {
            throw refusal;
        }
        return Optional.empty();
    }

    /**
     * @param found in the cluster
     * @return NODES_OUTSIDE_PLAN
     */
    public static Optional<Problem> problem(List<NodeStatus> found, List<NodeSpec> planned) {
        String others = found.stream()
                .filter(node -> planned.stream().noneMatch(each -> isAt(each, node)))
                .map(node -> node.name() + " " + String.join(" ", node.internalIps()))
                .collect(Collectors.joining(", "));
        return others.isEmpty()
                ? Optional.empty()
                : Optional.of(Problem.blocking(
                        ProblemCode.NODES_OUTSIDE_PLAN,
                        Map.of(
                                "found",
                                others,
                                "nodes",
                                planned.stream().map(NodeSpec::name).collect(Collectors.joining(", ")))));
    }

    /** A machine may have another name in the cluster than in the plan. */
    private static boolean isAt(NodeSpec planned, NodeStatus node) {
        return planned.name().equals(node.name())
                || node.internalIps().contains(planned.address().toString());
    }
}
