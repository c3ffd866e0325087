// SPDX-License-Identifier: Apache-2.0
package dev.hearth.recipe.shared;

import dev.hearth.domain.cluster.ClusterSpec;
import dev.hearth.domain.cluster.NodeSpec;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.engine.plan.StepContext;
import dev.hearth.node.NodeFacts;
import dev.hearth.node.Signers;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** What Hearth did not make for this cluster, it neither takes over nor removes. */
public final class Foreign {
    private Foreign() {}

    /**
     * Why a node's k3s is not this cluster's; empty when it is, or there is none. The name alone does not tell: many
     * call theirs the same. Where the cluster's kubeconfig is kept here, whoever signed that has signed the node's
     * certificates too.
     *
     * @return NODE_FOREIGN_K3S, SERVER_BEGAN_ANEW or CLUSTER_IS_ANOTHER
     */
    public static Optional<Problem> problem(ClusterSpec spec, NodeSpec node, NodeFacts facts, Ports ports)
            throws ProblemException, InterruptedException {
        NodeFacts.ExistingK3s k3s = facts.k3s();
        if (!node.adopted() && k3s.foreignTo(spec.name())) {
            Optional<String> named = k3s.cluster().filter(name -> !name.equals("foreign"));
            String found = named.isPresent()
                    ? "Hearth: " + named.get()
                    : "k3s " + ports.shell(node).k3sVersion().orElse("?");
            return Optional.of(
                    Problem.blocking(ProblemCode.NODE_FOREIGN_K3S, Map.of("node", node.name(), "found", found)));
        }
        Optional<String> kept =
                k3s.authority().isPresent() ? ports.kubeconfigs().authority(ports.kubeconfig()) : Optional.empty();
        if (kept.isEmpty() || kept.equals(k3s.authority())) {
            return Optional.empty();
        }
        Signers signers = signers(spec, node, k3s, ports);
        boolean alone = signers.count(kept.get()) > 0
                && signers.count(kept.get()) >= signers.count(k3s.authority().get());
        return Optional.of(
                alone
                        ? odd(spec, node, signers)
                        : Problem.blocking(
                                ProblemCode.CLUSTER_IS_ANOTHER,
                                Map.of(
                                        "node",
                                        node.name(),
                                        "host",
                                        node.address().toString(),
                                        "path",
                                        ports.kubeconfig().toString())));
    }

    /**
     * Why servers that have a cluster of this name are not one cluster; empty when they are.
     *
     * @param servers that were looked at
     * @return SERVER_BEGAN_ANEW, NODE_FOREIGN_K3S or SERVERS_DIVIDED
     */
    public static Optional<Problem> among(ClusterSpec spec, List<NodeSpec> servers, StepContext context) {
        Signers signers = new Signers();
        servers.forEach(server -> signers.with(
                server.name(), context.require(Keys.facts(server.name())).k3s()));
        if (signers.agree()) {
            return Optional.empty();
        }
        Optional<String> most = signers.most();
        Optional<NodeSpec> odd = servers.stream()
                .filter(server -> context.require(Keys.facts(server.name()))
                        .k3s()
                        .authority()
                        .filter(found -> !most.equals(Optional.of(found)))
                        .isPresent())
                .findFirst();
        return most.isEmpty()
                ? Optional.of(Problem.blocking(ProblemCode.SERVERS_DIVIDED, Map.of("found", signers.toString())))
                : odd.map(server -> odd(spec, server, signers));
    }

    /** Only the first server is told to begin a cluster. */
    private static Problem odd(ClusterSpec spec, NodeSpec node, Signers signers) {
        return Problem.blocking(
                node.equals(spec.firstServer()) ? ProblemCode.SERVER_BEGAN_ANEW : ProblemCode.NODE_FOREIGN_K3S,
                Map.of("node", node.name(), "found", signers.toString()));
    }

    /** Of this node and of the servers that answer: most of them may be the ones that are right. */
    private static Signers signers(ClusterSpec spec, NodeSpec node, NodeFacts.ExistingK3s k3s, Ports ports)
            throws ProblemException, InterruptedException {
        List<NodeSpec> others =
                spec.servers().stream().filter(server -> !server.equals(node)).toList();
        List<Optional<NodeFacts>> found = SideBySide.all(others, server -> {
            try {
                return Optional.of(ports.shell(server).facts(spec.addresses().vip()));
            } catch (ProblemException away) {
                return Optional.<NodeFacts>empty();
            }
        });
        Signers signers = new Signers().with(node.name(), k3s);
        found.stream().flatMap(Optional::stream).forEach(facts -> signers.with(facts.node(), facts.k3s()));
        return signers;
    }
}
