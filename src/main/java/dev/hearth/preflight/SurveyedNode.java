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

    /** Evaluates a single-node check. */
    Finding evaluate(NodeCheck check) {
        return toFinding(check.id(), check.evaluator().apply(this));
    }

    /**
     * Converts a result to a finding. Warnings on imported nodes are informational, because Hearth does not change
     * those nodes.
     */
    Finding toFinding(String check, CheckResult result) {
        return (node.adopted() ? result.asInformational() : result).toFinding(check, node.name());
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
