// SPDX-License-Identifier: Apache-2.0
package dev.hearth.domain.release;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.stream.Stream;

/**
 * The versions in this Hearth release that are newer than those of a cluster.
 *
 * @param current the cluster's versions
 * @param newest the newest versions; equal to the cluster's if nothing is newer
 * @param platform whether the cluster has platform components in addition to the control plane
 */
public record AvailableUpgrade(Releases current, Releases newest, boolean platform) {
    /** Returns the newer components other than k3s, with their versions. */
    public SortedMap<String, String> newerComponents() {
        SortedMap<String, String> newer = current.findNewerIn(newest);
        newer.keySet().removeIf(name -> name.equals("k3s") || !(platform || name.equals("kube-vip")));
        return newer;
    }

    /**
     * Returns the k3s release to upgrade to. If the nodes cannot move to the newest release (it would skip a minor
     * version, or is older than theirs), the cluster's own release or the newest running one is used, provided that it
     * completes a minor upgrade or lets the other components be upgraded. Otherwise the newest release is returned
     * anyway, so that the upgrade fails with the reason.
     *
     * @param running the k3s versions on the nodes
     */
    public Releases.K3s selectK3sTarget(Collection<String> running) {
        Optional<Releases.K3s> newestRunning = running.stream()
                .flatMap(text -> K3sVersion.parse(text).stream())
                .max(Comparator.naturalOrder())
                .flatMap(version -> newest.k3s().withVersion(version.toString()));
        Stream<Releases.K3s> fallbacks = Stream.concat(Stream.of(current.k3s()), newestRunning.stream())
                .filter(fallback -> !newerComponents().isEmpty()
                        || running.stream().anyMatch(version -> !K3sVersion.isSameMinor(version, fallback.version())));
        return Stream.concat(Stream.of(newest.k3s()), fallbacks)
                .filter(candidate -> K3sVersion.canAllUpgradeTo(running, candidate.version()))
                .findFirst()
                .orElse(newest.k3s());
    }

    /**
     * Returns all components that would be upgraded, with their new versions. The result is empty if the upgrade would
     * be rejected or the running versions are unknown.
     */
    public SortedMap<String, String> upgradesFrom(Collection<String> running) {
        String k3s = selectK3sTarget(running).version();
        SortedMap<String, String> upgrades = newerComponents();
        if (running.isEmpty() || !K3sVersion.canAllUpgradeTo(running, k3s)) {
            upgrades.clear();
        } else if (running.stream().anyMatch(version -> !version.equals(k3s))) {
            upgrades.put("k3s", k3s);
        }
        return upgrades;
    }

    /**
     * Returns the minor version that the nodes need first, if the newest k3s release would skip it. Empty while the
     * nodes run different minor versions, because that upgrade has to be completed first.
     */
    public Optional<KubernetesMinor> findIntermediateMinor(Collection<String> running) {
        List<KubernetesMinor> minors = running.stream()
                .flatMap(text -> K3sVersion.parse(text).stream())
                .map(K3sVersion::kubernetesMinor)
                .distinct()
                .toList();
        return minors.size() != 1
                ? Optional.empty()
                : K3sVersion.parse(newest.k3s().version())
                        .filter(version -> version.kubernetesMinor()
                                        .compareTo(minors.getFirst().next())
                                > 0)
                        .map(_ -> minors.getFirst().next());
    }
}
