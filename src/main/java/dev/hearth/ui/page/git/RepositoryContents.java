// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.git;

import dev.hearth.domain.platform.GitOwnershipMarker;
import java.util.Collection;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.stream.Collectors;

/**
 * The repository contents found by a connection test.
 *
 * @param branch the requested branch
 * @param heads commit IDs by branch name
 * @param files the files on the branch
 * @param writtenFor the cluster for which Hearth wrote the branch, if it is recorded there
 */
public record RepositoryContents(
        String branch, SortedMap<String, String> heads, SortedSet<String> files, Optional<String> writtenFor) {
    /** Branches with this prefix are dedicated to Hearth. */
    static final String DEDICATED_BRANCH_PREFIX = "hearth/";

    private static final int MAX_LISTED = 3;

    /** Who the branch's content belongs to, which determines whether Hearth may write to it. */
    public enum Ownership {
        /** The repository has no branches. */
        EMPTY,
        /** The branch has only the files that Git hosts add to a new repository. */
        INITIAL_FILES,
        /** Hearth has written to the branch before. */
        THIS_CLUSTER,
        /** Hearth wrote the branch for another cluster. */
        OTHER_CLUSTER,
        /** A branch dedicated to Hearth, such as {@code hearth/home}, beside other branches. */
        DEDICATED_BRANCH,
        /** The repository has branches, but not the requested one. */
        BRANCH_MISSING,
        /** The branch has files that were not created by Hearth. */
        FOREIGN
    }

    /**
     * Classifies the branch.
     *
     * @param cluster the name of the planned cluster
     */
    public Ownership ownership(String cluster) {
        if (heads.isEmpty()) {
            return Ownership.EMPTY;
        } else if (writtenFor.filter(name -> !name.equals(cluster)).isPresent()) {
            return Ownership.OTHER_CLUSTER;
        } else if (files.contains(GitOwnershipMarker.FILE)) {
            return Ownership.THIS_CLUSTER;
        } else if (branch.startsWith(DEDICATED_BRANCH_PREFIX)) {
            return Ownership.DEDICATED_BRANCH;
        } else if (!heads.containsKey(branch)) {
            return Ownership.BRANCH_MISSING;
        }
        return files.stream().allMatch(RepositoryContents::isStarterFile) ? Ownership.INITIAL_FILES : Ownership.FOREIGN;
    }

    /** Returns whether the user must decide first. Hearth never writes beside existing content without consent. */
    boolean needsUserDecision(String cluster) {
        return Set.of(Ownership.FOREIGN, Ownership.OTHER_CLUSTER, Ownership.BRANCH_MISSING)
                .contains(ownership(cluster));
    }

    /** Joins the first few file or branch names. */
    static String abbreviate(Collection<String> names) {
        return names.stream().limit(MAX_LISTED).collect(Collectors.joining(", "))
                + (names.size() > MAX_LISTED ? ", …" : "");
    }

    private static boolean isStarterFile(String path) {
        return path.matches("(?i)(readme|licen[cs]e)(\\.[a-z]+)?|\\.gitignore|\\.gitattributes");
    }
}
