// SPDX-License-Identifier: Apache-2.0
package dev.hearth.domain.platform;

import java.util.Map;
import java.util.Optional;

/**
 * The record that Hearth keeps in a branch that it writes, as far as it says for which cluster: two must never follow
 * the same files.
 */
public final class GitRecord {
    public static final String FILE = ".hearth";
    /**
     * Before the files that their owner changed and whose workloads stay at another image: a thing to decide, found in
     * a step's evidence.
     */
    public static final String OTHER_IMAGES = "with another image than planned: ";

    private static final String CLUSTER = "# Cluster: ";

    private GitRecord() {}

    /** The files with their planned images, of what a step said; empty when there are none. */
    public static Optional<String> otherImages(String evidence) {
        int at = evidence.indexOf(OTHER_IMAGES);
        return at < 0 ? Optional.empty() : Optional.of(evidence.substring(at + OTHER_IMAGES.length()));
    }

    public static String line(String cluster) {
        return CLUSTER + cluster + "\n";
    }

    /** @return empty without a record, and for one of before it named its cluster */
    public static Optional<String> cluster(Map<String, String> files) {
        return files.getOrDefault(FILE, "")
                .lines()
                .filter(line -> line.startsWith(CLUSTER))
                .map(line -> line.substring(CLUSTER.length()).strip())
                .findFirst();
    }

    /**
     * The cluster that the branch belongs to, when that is not this one. A record without a name counts as this one's:
     * it may well be, and a cluster that has followed its branch for long must not lose it to a new version of Hearth.
     */
    public static Optional<String> another(Map<String, String> files, String cluster) {
        return cluster(files).filter(name -> !name.equals(cluster));
    }
}
