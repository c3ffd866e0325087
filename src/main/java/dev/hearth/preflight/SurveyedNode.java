// SPDX-License-Identifier: Apache-2.0
package dev.hearth.preflight;

import dev.hearth.domain.cluster.ClusterSpec;
import dev.hearth.domain.cluster.NodeRole;
import dev.hearth.domain.cluster.NodeSpec;
import dev.hearth.domain.network.Ipv4;
import dev.hearth.node.NodeFacts;
import dev.hearth.node.ScriptOutput;
import dev.hearth.port.Preflight.Finding;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * A node and the facts that the preflight survey script collected on it.
 *
 * @param flannelAddresses {@link NodeFacts#otherFlannelAddress} of all surveyed nodes that have one, by node name
 */
record SurveyedNode(
        ClusterSpec spec, NodeSpec node, NodeFacts facts, NodeClockOffset clock, Map<String, Ipv4> flannelAddresses) {
    SurveyedNode(ClusterSpec spec, NodeSpec node, NodeFacts facts, NodeClockOffset clock) {
        this(spec, node, facts, clock, Map.of());
    }

    /** Returns the nodes, each with the flannel addresses of all of them. */
    static List<SurveyedNode> withFlannelAddresses(List<SurveyedNode> nodes) {
        Map<String, Ipv4> addresses = new TreeMap<>();
        nodes.forEach(each -> each.facts
                .otherFlannelAddress(each.node.address(), each.spec.addresses().vip())
                .ifPresent(address -> addresses.put(each.node.name(), address)));
        return nodes.stream()
                .map(each -> new SurveyedNode(each.spec, each.node, each.facts, each.clock, addresses))
                .toList();
    }

    ScriptOutput survey() {
        return facts.raw();
    }

    boolean isServer() {
        return node.role() == NodeRole.SERVER;
    }

    /** Evaluates a single-node check. */
    Finding evaluate(NodeCheck check) {
        return toFinding(check.id(), check.evaluator().apply(this));
    }

    /**
     * Converts a result to a finding. Warnings on imported nodes are informational, because Hearth does not change
     * those nodes.
     */
    Finding toFinding(String check, CheckResult result) {
        return UnexpectedValues.showIn(
                (node.adopted() ? result.asInformational() : result).toFinding(check, node.name()), survey());
    }

    /**
     * Returns whether the node belongs to this cluster or has started to join it. If so, existing k3s files and
     * processes are expected and are not reported.
     */
    boolean isClusterMember() {
        return node.adopted()
                || facts.k3s().cluster().filter(spec.name()::equals).isPresent();
    }
}
