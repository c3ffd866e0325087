// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.cluster;

import dev.hearth.domain.cluster.NodeSpec;
import dev.hearth.domain.release.AvailableUpgrade;
import dev.hearth.domain.release.K3sVersion;
import dev.hearth.domain.release.KubernetesMinor;
import dev.hearth.ui.members.ClusterMember;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/**
 * An available upgrade: a newer k3s release, newer components, or both.
 *
 * @param members the nodes that do not run the target k3s version yet
 * @param components the component versions that are installed after k3s
 */
record UpgradeOffer(List<ClusterMember> members, K3sVersion target, SortedMap<String, String> components) {
    UpgradeOffer {
        members = List.copyOf(members);
    }

    /**
     * Returns the upgrade. Empty if all nodes are up to date, if a node runs a version without an upgrade path, or if
     * nodes were not created by Hearth.
     */
    static Optional<UpgradeOffer> of(ClusterStepStates status) {
        List<ClusterMember> knownMembers = reportedMembers(status);
        List<String> running = knownMembers.stream().map(ClusterMember::version).toList();
        AvailableUpgrade upgrade = status.prepared().upgrade();
        Optional<K3sVersion> target =
                K3sVersion.parse(upgrade.selectK3sTarget(running).version());
        if (target.isEmpty() || hasImportedNodes(status)) {
            return Optional.empty();
        }
        List<ClusterMember> outdated = knownMembers.stream()
                .filter(member -> !member.version().equals(target.get().toString()))
                .toList();
        return upgrade.upgradesFrom(running).isEmpty()
                ? Optional.empty()
                : Optional.of(new UpgradeOffer(outdated, target.get(), upgrade.newerComponents()));
    }

    /** Returns the minor version to upgrade to first, if the cluster is too old for this Hearth's k3s release. */
    static Optional<KubernetesMinor> findIntermediateMinor(ClusterStepStates status) {
        List<String> running =
                reportedMembers(status).stream().map(ClusterMember::version).toList();
        return hasImportedNodes(status)
                ? Optional.empty()
                : status.prepared().upgrade().findIntermediateMinor(running);
    }

    /** Returns whether there is an upgrade, either directly or through an intermediate minor version. */
    static boolean isAvailable(ClusterStepStates status) {
        return of(status).isPresent() || findIntermediateMinor(status).isPresent();
    }

    private static List<ClusterMember> reportedMembers(ClusterStepStates status) {
        return status.live().stream()
                .flatMap(live -> live.members().stream())
                .filter(ClusterMember::isReported)
                .toList();
    }

    private static boolean hasImportedNodes(ClusterStepStates status) {
        return status.prepared().spec().nodes().stream().anyMatch(NodeSpec::adopted);
    }

    boolean changesMinorVersion() {
        return members.stream().anyMatch(member -> !K3sVersion.isSameMinor(member.version(), target.toString()));
    }

    /** Returns the distinct k3s versions of the outdated nodes. */
    List<String> runningVersions() {
        return members.stream().map(ClusterMember::version).distinct().sorted().toList();
    }
}
