// SPDX-License-Identifier: Apache-2.0
package dev.hearth.provision.kubevip.manifest;

import dev.hearth.domain.kubernetes.KubernetesManifest;
import dev.hearth.domain.network.Ipv4;
import dev.hearth.domain.release.Releases;
import dev.hearth.manifest.KubernetesYaml;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Runs kube-vip as a DaemonSet on the servers, in ARP mode and for the Kubernetes API only (not for Services). The
 * objects match the output of {@code kube-vip manifest rbac} and {@code kube-vip manifest daemonset --inCluster --taint
 * --controlplane --arp --leaderElection} (v1.2.3), with Hearth's settings.
 */
public final class KubeVipManifests {
    public static final String NAMESPACE = "kube-system";
    public static final String DAEMON_SET = "kube-vip-ds";
    /** The Lease whose holderIdentity names the node that holds the VIP. */
    public static final String LEASE = "plndr-cp-lock";

    private KubeVipManifests() {}

    /**
     * Returns the manifests in apply order: ServiceAccount, ClusterRole, ClusterRoleBinding, DaemonSet.
     *
     * @param networkInterface the interface for the VIP on every server; if null, kube-vip uses that of the default
     *     route
     */
    public static List<KubernetesManifest> manifests(
            Ipv4 vip, @Nullable String networkInterface, Releases.KubeVip release, KubeVipSettings settings) {
        return List.of(
                KubernetesYaml.toManifest(KubeVipRbac.serviceAccount()),
                KubernetesYaml.toManifest(KubeVipRbac.role()),
                KubernetesYaml.toManifest(KubeVipRbac.binding()),
                KubernetesYaml.toManifest(KubeVipDaemonSet.of(vip, networkInterface, release, settings)));
    }
}
