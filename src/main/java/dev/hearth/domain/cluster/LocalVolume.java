// SPDX-License-Identifier: Apache-2.0
package dev.hearth.domain.cluster;

import java.util.List;

/**
 * A persistent volume that exists only on one node's disk.
 *
 * @param name the name of the PersistentVolume
 * @param claim namespace/name of the claim; empty if unclaimed
 * @param size the capacity as Kubernetes reports it, such as {@code 5Gi}; empty if unknown
 * @param path the path on the node; empty if unknown
 * @param pods namespace/name of the pods that use it
 */
public record LocalVolume(String name, String claim, String size, String path, List<String> pods) {
    public LocalVolume {
        pods = List.copyOf(pods);
    }

    /** Returns the claim and the size, by which the user recognizes the volume. */
    public String title() {
        return (claim.isEmpty() ? name : claim) + (size.isEmpty() ? "" : " " + size);
    }

    @Override
    public String toString() {
        return title() + (pods.isEmpty() ? "" : " (" + String.join(", ", pods) + ")");
    }
}
