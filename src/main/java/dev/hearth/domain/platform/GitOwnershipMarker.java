// SPDX-License-Identifier: Apache-2.0
package dev.hearth.domain.platform;

import java.util.Map;
import java.util.Optional;

/**
 * Reads and writes the cluster name in the marker file that Hearth keeps in its Git branch. Two clusters must never
 * sync from the same files.
 */
public final class GitOwnershipMarker {
    public static final String FILE = ".hearth";

    private static final String CLUSTER_PREFIX = "# Cluster: ";

    private GitOwnershipMarker() {}

    public static String formatClusterLine(String cluster) {
        return CLUSTER_PREFIX + cluster + "\n";
    }

    /**
     * Returns the cluster named in the marker file, or empty if there is no file or it is an older one without a name.
     */
    public static Optional<String> findOwner(Map<String, String> files) {
        return files.getOrDefault(FILE, "")
                .lines()
                .filter(line -> line.startsWith(CLUSTER_PREFIX))
                .map(line -> line.substring(CLUSTER_PREFIX.length()).strip())
                .findFirst();
    }

    /**
     * Returns whether Hearth manages these files, and they are not a copy of those that it wrote to the other branch.
     */
    public static boolean isManagedApartFrom(Map<String, String> files, String otherBranch) {
        return files.containsKey(FILE)
                && files.getOrDefault("apps/manifests/root.yaml", "")
                        .lines()
                        .noneMatch(line -> line.strip().replace("\"", "").equals("targetRevision: " + otherBranch));
    }

    /**
     * Returns the cluster that owns the branch, or empty if that is the given cluster. An older marker file without a
     * cluster name counts as the given cluster's, so that a cluster that already syncs from the branch keeps it after a
     * Hearth upgrade.
     */
    public static Optional<String> findOtherOwner(Map<String, String> files, String cluster) {
        return findOwner(files).filter(name -> !name.equals(cluster));
    }
}
