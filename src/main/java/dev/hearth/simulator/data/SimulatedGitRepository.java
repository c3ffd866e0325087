// SPDX-License-Identifier: Apache-2.0
package dev.hearth.simulator.data;

import dev.hearth.domain.checksum.Sha256;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/** The single repository on the simulated Git host. Callers must hold the lock of {@code SimulatedWorld}. */
public final class SimulatedGitRepository {
    private final Map<String, Head> heads = new LinkedHashMap<>();
    private final Map<String, Set<String>> versionsByPath = new HashMap<>();
    private int commitCount;

    /**
     * The head of a branch.
     *
     * @param pushedAt when it was pushed
     */
    public record Head(String commit, SortedMap<String, String> files, Instant pushedAt) {}

    public SortedMap<String, String> headCommits() {
        SortedMap<String, String> all = new TreeMap<>();
        heads.forEach((branch, head) -> all.put(branch, head.commit()));
        return all;
    }

    public Optional<Head> head(String branch) {
        return Optional.ofNullable(heads.get(branch));
    }

    /** Returns the branch that was pushed first, as on GitHub. */
    public Optional<String> defaultBranch() {
        return heads.keySet().stream().findFirst();
    }

    /** Returns the files that a new branch starts with, which are those of the default branch. */
    public SortedMap<String, String> initialFiles() {
        return new TreeMap<>(
                defaultBranch().flatMap(this::head).map(Head::files).orElse(new TreeMap<>()));
    }

    public Optional<String> findVersion(String path, String sha256) {
        return versionsByPath.getOrDefault(path, Set.of()).stream()
                .filter(content -> Sha256.hexOf(content).equals(sha256))
                .findFirst();
    }

    public String commit(String branch, Map<String, String> put, List<String> remove, Instant now) {
        SortedMap<String, String> files =
                new TreeMap<>(head(branch).map(Head::files).orElseGet(this::initialFiles));
        SortedMap<String, String> before = new TreeMap<>(files);
        files.putAll(put);
        put.forEach((path, content) ->
                versionsByPath.computeIfAbsent(path, any -> new HashSet<>()).add(content));
        files.keySet().removeAll(remove);
        if (heads.containsKey(branch) && files.equals(before)) {
            return heads.get(branch).commit();
        }
        // The hash ignores file contents: sealed secrets differ on every run, and screenshots of Practice mode must be
        // reproducible.
        String commit = Sha256.hexOf(
                        ("commit " + ++commitCount + files.keySet()).getBytes(java.nio.charset.StandardCharsets.UTF_8))
                .substring(0, 40);
        heads.put(branch, new Head(commit, files, now));
        return commit;
    }
}
