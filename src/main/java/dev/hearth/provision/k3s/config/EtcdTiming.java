// SPDX-License-Identifier: Apache-2.0
package dev.hearth.provision.k3s.config;

import dev.hearth.domain.cluster.ClusterSpec;
import dev.hearth.engine.plan.StepContext;
import dev.hearth.node.NodeFacts;
import dev.hearth.provision.context.OutputKeys;
import dev.hearth.provision.kubevip.manifest.KubeVipSettings;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The etcd leader election timing, which is the same on all servers, and the kube-vip lease that outlasts an election.
 * It is chosen when a cluster is created. An existing cluster keeps its timing, whatever warnings are accepted later.
 */
public enum EtcdTiming {
    /** The etcd defaults. */
    FAST(100, 1000),
    /** The k3s defaults, for disks that may stall for a second. */
    SLOW_DISK(500, 5000);

    private final int heartbeat;
    private final int election;

    /** Both values are in milliseconds. */
    EtcdTiming(int heartbeat, int election) {
        this.heartbeat = heartbeat;
        this.election = election;
    }

    /** Returns the timing of the first server that has cluster data, or the planned timing for a new cluster. */
    public static EtcdTiming of(ClusterSpec spec, StepContext context) {
        Optional<Integer> existingTimeout = spec.servers().stream()
                .flatMap(server -> context.find(OutputKeys.facts(server.name())).stream())
                .map(NodeFacts::k3s)
                .filter(NodeFacts.ExistingK3s::hasServerData)
                .flatMap(k3s -> k3s.electionTimeoutMillis().stream())
                .findFirst();
        return existingTimeout
                .map(election -> election >= SLOW_DISK.election ? SLOW_DISK : FAST)
                .orElseGet(() -> planned(spec));
    }

    /** Returns the slower timing if the user accepted a slow disk on a server. */
    public static EtcdTiming planned(ClusterSpec spec) {
        boolean slow = spec.servers().stream()
                .flatMap(server -> Stream.of("/res.media", "/res.fsync").map(server.name()::concat))
                .anyMatch(spec.decisions().accepted()::contains);
        return slow ? SLOW_DISK : FAST;
    }

    /** Returns the values for {@code etcd-arg}. */
    public List<String> arguments() {
        return List.of("heartbeat-interval=" + heartbeat, "election-timeout=" + election);
    }

    public KubeVipSettings kubeVip() {
        return this == SLOW_DISK ? KubeVipSettings.CONSERVATIVE : KubeVipSettings.DEFAULT;
    }
}
