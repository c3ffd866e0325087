// SPDX-License-Identifier: Apache-2.0
package dev.hearth.node.remediation;

import dev.hearth.domain.cluster.ClusterSpec;
import dev.hearth.domain.cluster.NodeSpec;
import dev.hearth.domain.cluster.Remediation;
import dev.hearth.domain.network.Ipv4;
import dev.hearth.node.ScriptOutput;
import java.util.Map;

/** Evaluates one kind of {@link Remediation} for a node. */
public interface Remediator {
    /**
     * Returns whether the remediation is needed and how to apply it.
     *
     * @param output the node's output for {@link dev.hearth.node.NodeCommands#probeRemediations}
     */
    RemediationStatus evaluate(ClusterSpec spec, NodeSpec node, ScriptOutput output);

    /**
     * Returns the remediator for a remediation.
     *
     * @param flannelAddresses {@link dev.hearth.node.NodeFacts#otherFlannelAddress} by node name
     */
    static Remediator of(Remediation remediation, Map<String, Ipv4> flannelAddresses) {
        return switch (remediation) {
            case OLD_VIP -> new StaleVipRemediator();
            case TIME_SYNC -> new TimeSyncRemediator();
            case CGROUP -> new MemoryCgroupRemediator();
            case FIREWALL -> new FirewallRemediator(flannelAddresses);
        };
    }
}
