// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.git;

import dev.hearth.domain.platform.GitRecord;
import java.time.Instant;
import java.util.Collection;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.stream.Collectors;

/**
 * What a test of the connection found.
 *
 * @param branch that was asked for
 * @param heads names of branches and their commits
 * @param files of the branch
 * @param writtenFor the cluster that Hearth wrote the branch for, as far as it says so
 */
public record Heads(
        String branch,
        SortedMap<String, String> heads,
        SortedSet<String> files,
        Optional<String> writtenFor,
        Instant at) {
    /** Branches that begin so are for Hearth alone. */
    static final String OWN = "hearth/";

    private static final int FEW = 3;

    /** What is there, as far as it decides what Hearth does. */
    public enum Standing {
        /** No branch at all. */
        EMPTY,
        /** Nothing but what Git hosts put into a new repository. */
        FRESH,
        /** Hearth wrote it before. */
        OURS,
        /** Hearth wrote it for another cluster. */
        ANOTHER,
        /** A branch for Hearth alone, as {@code hearth/home}, beside those of others. */
        OWN,
        /** There are branches, and not this one. */
        BRANCH_MISSING,
        /** Files of somebody else. */
        FOREIGN
    }

    /** @param cluster that is planned */
    public Standing standing(String cluster) {
        if (heads.isEmpty()) {
            return Standing.EMPTY;
        } else if (writtenFor.filter(name -> !name.equals(cluster)).isPresent()) {
            return Standing.ANOTHER;
        } else if (files.contains(GitRecord.FILE)) {
            return Standing.OURS;
        } else if (branch.startsWith(OWN)) {
            return Standing.OWN;
        } else if (!heads.containsKey(branch)) {
            return Standing.BRANCH_MISSING;
        }
        return files.stream().allMatch(Heads::starter) ? Standing.FRESH : Standing.FOREIGN;
    }

    /** Whether the user has to choose first: Hearth writes nothing beside the work of others unasked. */
    boolean theirs(String cluster) {
        return Set.of(Standing.FOREIGN, Standing.ANOTHER, Standing.BRANCH_MISSING)
                .contains(standing(cluster));
    }

    /** The first few files or branches. */
    static String some(Collection<String> names) {
        return names.stream().limit(FEW).collect(Collectors.joining(", ")) + (names.size() > FEW ? ", …" : "");
    }

    private static boolean starter(String path) {
        return path.matches("(?i)(readme|licen[cs]e)(\\.[a-z]+)?|\\.gitignore|\\.gitattributes");
    }
}
