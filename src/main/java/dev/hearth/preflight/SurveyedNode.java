// SPDX-License-Identifier: Apache-2.0
package dev.hearth.preflight;

import dev.hearth.domain.cluster.ClusterSpec;
import dev.hearth.domain.cluster.NodeRole;
import dev.hearth.domain.cluster.NodeSpec;
import dev.hearth.node.NodeFacts;
import dev.hearth.node.ScriptOutput;
import dev.hearth.port.Preflight.Finding;

/** A node and the facts that the preflight survey script collected on it. */
record SurveyedNode(ClusterSpec spec, NodeSpec node, NodeFacts facts, NodeClockOffset clock) {
    ScriptOutput survey() {
        return facts.raw();
    }

    boolean isServer() {
        return node.role() == NodeRole.SERVER;
    }

    /** Evaluates a check. Warnings on imported nodes are informational, because Hearth does not change those nodes. */
    Finding evaluate(NodeCheck check) {
        ScriptOutput valid = survey().withoutMalformed(check.formats());
        CheckResult result = check.evaluator()
                .apply(new SurveyedNode(
                        spec, node, new NodeFacts(facts.node(), valid, facts.arch(), facts.addresses()), clock));
        for (String key : check.formats().keySet()) {
            result = result.orMalformed(valid, key);
        }
        return (node.adopted() ? result.asInformational() : result).toFinding(check.id(), node.name());
    }

    /** If not, {@code net.ip} reports it, and probes of that address would only blame the network. */
    boolean hasPlannedAddress() {
        return facts.interfaceOf(node.address()).isPresent();
    }

    boolean hasFirewall() {
        return !survey().all("net.firewall").isEmpty()
                || !survey().all("net.byhand").isEmpty();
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
