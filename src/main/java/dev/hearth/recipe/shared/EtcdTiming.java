// SPDX-License-Identifier: Apache-2.0
package dev.hearth.recipe.shared;

import dev.hearth.domain.cluster.ClusterSpec;
import dev.hearth.engine.plan.StepContext;
import dev.hearth.manifest.KubeVipSettings;
import dev.hearth.node.NodeFacts;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * How soon etcd elects another leader, the same on all servers, and the lease of kube-vip that outlasts an election
 * (docs/adr/0014). Chosen when a cluster begins; one that stands keeps its own, whatever is accepted later.
 */
public enum EtcdTiming {
    /** etcd's own defaults. */
    QUICK(100, 1000),
    /** k3s's own, for disks that may stall for a second. */
    PATIENT(500, 5000);

    private final int heartbeat;
    private final int election;

    /** Both in milliseconds. */
    EtcdTiming(int heartbeat, int election) {
        this.heartbeat = heartbeat;
        this.election = election;
    }

    /** Of the first server that has the cluster; of one that begins, as planned. */
    public static EtcdTiming of(ClusterSpec spec, StepContext context) {
        Optional<Integer> standing = spec.servers().stream()
                .flatMap(server -> context.find(Keys.facts(server.name())).stream())
                .map(NodeFacts::k3s)
                .filter(NodeFacts.ExistingK3s::serverData)
                .flatMap(k3s -> k3s.election().stream())
                .findFirst();
        return standing.map(election -> election >= PATIENT.election ? PATIENT : QUICK)
                .orElseGet(() -> planned(spec));
    }

    /** Patient where a server's slow disk was accepted. */
    public static EtcdTiming planned(ClusterSpec spec) {
        boolean slow = spec.servers().stream()
                .flatMap(server -> Stream.of("/res.media", "/res.fsync").map(server.name()::concat))
                .anyMatch(spec.decisions().accepted()::contains);
        return slow ? PATIENT : QUICK;
    }

    /** Values of {@code etcd-arg}. */
    public List<String> arguments() {
        return List.of("heartbeat-interval=" + heartbeat, "election-timeout=" + election);
    }

    public KubeVipSettings kubeVip() {
        return this == PATIENT ? KubeVipSettings.PATIENT : KubeVipSettings.DEFAULT;
    }
}
