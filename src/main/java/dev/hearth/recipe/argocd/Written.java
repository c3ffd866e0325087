// SPDX-License-Identifier: Apache-2.0
package dev.hearth.recipe.argocd;

import dev.hearth.domain.platform.GitRecord;
import dev.hearth.manifest.TextSum;
import dev.hearth.recipe.shared.GitUpkeep;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * What Hearth last wrote into the repository, by path and SHA-256, as {@code sha256sum} prints it. With it, what Hearth
 * has new to say is told from what the owner changed: the owner's stays.
 *
 * @param cluster that it is written for
 */
record Written(String cluster, SortedMap<String, String> sums) {
    private static final Pattern IMAGE = Pattern.compile("(?m)^[ -]*image: *\"?([^\\s\"]+)");

    /** Empty when Hearth never wrote here for this cluster. */
    static Optional<Written> of(Map<String, String> files, String cluster) {
        return Optional.ofNullable(files.get(GitRecord.FILE))
                .filter(text -> GitRecord.another(files, cluster).isEmpty())
                .map(text -> {
                    SortedMap<String, String> sums = new TreeMap<>();
                    text.lines()
                            .filter(line -> line.length() > 66 && !line.startsWith("#"))
                            .forEach(line -> sums.put(line.substring(66), line.substring(0, 64)));
                    return new Written(cluster, sums);
                });
    }

    static Written nothing(String cluster) {
        return new Written(cluster, new TreeMap<>());
    }

    /**
     * @param put what to write, this record's own file included
     * @param kept files of Hearth's that the owner changed, and that Hearth would write otherwise now
     * @param images of those, the files whose images are not the planned ones, each with these
     */
    record Changes(SortedMap<String, String> put, List<String> remove, List<String> kept, List<String> images) {
        static Changes nothing() {
            return new Changes(new TreeMap<>(), List.of(), List.of(), List.of());
        }

        boolean none() {
            return put.isEmpty() && remove.isEmpty();
        }

        /** The same, and of these files nothing else stays. */
        Changes insteadOf(List<String> there) {
            return new Changes(
                    put, there.stream().filter(path -> !put.containsKey(path)).toList(), kept, images);
        }
    }

    /**
     * @param wanted all files of Hearth's
     * @param there all files of the branch
     * @param upgraded which paths are of a newer version than what is wanted: they stay, and so does their record
     */
    Changes changes(Map<String, String> wanted, Map<String, String> there, Predicate<String> upgraded) {
        SortedMap<String, String> put = new TreeMap<>();
        List<String> remove = new ArrayList<>();
        List<String> kept = new ArrayList<>();
        List<String> images = new ArrayList<>();
        SortedMap<String, String> next = new TreeMap<>();
        wanted.forEach((path, content) -> {
            String sum = TextSum.sha256(content);
            Optional<String> before = Optional.ofNullable(sums.get(path));
            Optional<String> found = Optional.ofNullable(there.get(path)).map(TextSum::sha256);
            if (before.filter(sum::equals).isPresent()
                    || found.filter(sum::equals).isPresent()) {
                next.put(path, sum);
            } else if (found.equals(before) && upgraded.test(path)) {
                before.ifPresent(last -> next.put(path, last));
            } else if (found.equals(before)) {
                next.put(path, sum);
                put.put(path, content);
            } else {
                // The record stays, so that the next look finds the same.
                before.ifPresent(last -> next.put(path, last));
                Optional.ofNullable(there.get(path)).ifPresent(theirs -> {
                    kept.add(path);
                    images.addAll(images(path, content, theirs));
                });
            }
        });
        sums.forEach((path, sum) -> {
            if (!wanted.containsKey(path) && upgraded.test(path)) {
                next.put(path, sum);
            } else if (!wanted.containsKey(path)
                    && Optional.ofNullable(there.get(path))
                            .map(TextSum::sha256)
                            .filter(sum::equals)
                            .isPresent()) {
                remove.add(path);
            }
        });
        if (!next.equals(sums)) {
            put.put(GitRecord.FILE, text(next));
        }
        return new Changes(put, remove, kept, images);
    }

    /** The file with the images that are planned and not in it; empty when it has them all. */
    private static List<String> images(String path, String planned, String theirs) {
        String missing = IMAGE.matcher(planned)
                .results()
                .map(line -> line.group(1))
                .distinct()
                .filter(image -> !theirs.contains(image))
                .collect(Collectors.joining(" "));
        return missing.isEmpty() ? List.of() : List.of(path + " " + missing);
    }

    /** How a file stands whose object is to be otherwise. */
    GitUpkeep.FileState standing(String path, String wanted, Map<String, String> there) {
        Optional<String> found = Optional.ofNullable(there.get(path)).map(TextSum::sha256);
        if (found.filter(TextSum.sha256(wanted)::equals).isPresent()) {
            return GitUpkeep.FileState.WRITTEN;
        }
        return found.isPresent() && found.equals(Optional.ofNullable(sums.get(path)))
                ? GitUpkeep.FileState.BEHIND
                : GitUpkeep.FileState.KEPT;
    }

    /** These files and the record of them. */
    SortedMap<String, String> with(Map<String, String> changed) {
        SortedMap<String, String> next = new TreeMap<>(sums);
        changed.forEach((path, content) -> next.put(path, TextSum.sha256(content)));
        SortedMap<String, String> put = new TreeMap<>(changed);
        put.put(GitRecord.FILE, text(next));
        return put;
    }

    /** How a file stands whose object is to be no more. */
    GitUpkeep.FileState leaving(String path, Map<String, String> there) {
        Optional<String> found = Optional.ofNullable(there.get(path)).map(TextSum::sha256);
        if (found.isEmpty()) {
            return GitUpkeep.FileState.WRITTEN;
        }
        return found.equals(Optional.ofNullable(sums.get(path)))
                ? GitUpkeep.FileState.BEHIND
                : GitUpkeep.FileState.KEPT;
    }

    /** The record without these files. */
    SortedMap<String, String> without(Collection<String> removed) {
        SortedMap<String, String> next = new TreeMap<>(sums);
        next.keySet().removeAll(removed);
        SortedMap<String, String> put = new TreeMap<>();
        put.put(GitRecord.FILE, text(next));
        return put;
    }

    private String text(SortedMap<String, String> sums) {
        StringBuilder text = new StringBuilder(
                        "# What Hearth wrote. It changes these files only as long as nobody else has.\n")
                .append(GitRecord.line(cluster));
        sums.forEach((path, sum) -> text.append(sum).append("  ").append(path).append('\n'));
        return text.toString();
    }
}
