// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.members;

import dev.hearth.domain.cluster.NodeRole;
import dev.hearth.domain.cluster.NodeSpec;
import java.util.Map;
import java.util.Set;

/**
 * A cluster node and its state as the API server reports it.
 *
 * @param ready the Node's Ready condition: {@code True}, {@code False}, {@code Unknown}, or {@code -} if not reported
 * @param etcdVoter the k3s condition EtcdIsVoter, with the same values; {@code -} for agents, or {@link #NO_ETCD}
 * @param version the node's k3s version, or {@code -}
 */
public record ClusterMember(
        String name, NodeRole role, String address, String ready, String etcdVoter, String version) {
    /** The placeholder for a value that was not reported. */
    static final String NOT_REPORTED = "-";
    /** Marks a server that does not use etcd, which occurs only in clusters that Hearth did not create. */
    static final String NO_ETCD = "no etcd";

    public static ClusterMember of(NodeSpec node, Map<String, String> conditions) {
        return of(node, conditions, NOT_REPORTED);
    }

    static ClusterMember of(NodeSpec node, Map<String, String> conditions, String version) {
        return new ClusterMember(
                node.name(),
                node.role(),
                node.address().toString(),
                conditions.getOrDefault("Ready", NOT_REPORTED),
                conditions.getOrDefault(
                        "EtcdIsVoter", node.adopted() && conditions.containsKey("Ready") ? NO_ETCD : NOT_REPORTED),
                version);
    }

    /** Returns whether the API server has reported this node. */
    public boolean isReported() {
        return !version.equals(NOT_REPORTED);
    }

    public boolean isHealthy() {
        return ready.equals("True")
                && (role == NodeRole.AGENT || Set.of("True", NO_ETCD).contains(etcdVoter));
    }

    /** Returns the conditions in API terms, such as {@code Ready=True EtcdIsVoter=True}. */
    public String evidence() {
        return "Ready=" + ready
                + (role == NodeRole.AGENT || etcdVoter.equals(NO_ETCD) ? "" : " EtcdIsVoter=" + etcdVoter);
    }
}
