// SPDX-License-Identifier: Apache-2.0
package dev.hearth.domain.release;

import java.util.Collection;
import java.util.Comparator;
import java.util.Optional;
import java.util.SortedMap;
import java.util.stream.Stream;

/**
 * What a Hearth brings that is newer than a cluster.
 *
 * @param own the versions that the cluster has
 * @param newest the same when there is nothing newer
 * @param platform whether more than the control plane stands there
 */
public record Upgrade(Releases own, Releases newest, boolean platform) {
    /** With their versions, without k3s: the upgrade plans them, and a repair brings them. */
    public SortedMap<String, String> components() {
        SortedMap<String, String> newer = own.newer(newest);
        newer.keySet().removeIf(name -> name.equals("k3s") || !(platform || name.equals("kube-vip")));
        return newer;
    }

    /**
     * Where it leads from what runs. Nodes that cannot go to the newest (it is of another minor, or older than theirs)
     * hold nothing else up: they stay with the cluster's own. Alone, the newest is named all the same, and refused.
     *
     * @param running versions of k3s
     */
    public Releases.K3s k3s(Collection<String> running) {
        Optional<Releases.K3s> last = running.stream()
                .flatMap(text -> K3sVersion.parse(text).stream())
                .max(Comparator.naturalOrder())
                .flatMap(version -> newest.k3s().at(version.toString()));
        Stream<Releases.K3s> ways = components().isEmpty()
                ? Stream.empty()
                : Stream.concat(Stream.of(newest.k3s(), own.k3s()), last.stream());
        return ways.filter(way -> K3sVersion.leads(running, way.version()))
                .findFirst()
                .orElse(newest.k3s());
    }

    /**
     * All that it brings there, with its version; empty where it would be refused, and where nobody knows what runs.
     */
    public SortedMap<String, String> from(Collection<String> running) {
        String k3s = k3s(running).version();
        SortedMap<String, String> brought = components();
        if (running.isEmpty() || !K3sVersion.leads(running, k3s)) {
            brought.clear();
        } else if (running.stream().anyMatch(version -> !version.equals(k3s))) {
            brought.put("k3s", k3s);
        }
        return brought;
    }
}
