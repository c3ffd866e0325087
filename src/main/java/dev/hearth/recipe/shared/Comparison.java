// SPDX-License-Identifier: Apache-2.0
package dev.hearth.recipe.shared;

import dev.hearth.domain.problem.ProblemException;
import dev.hearth.engine.plan.Change;
import dev.hearth.manifest.ArgoCd;
import dev.hearth.manifest.GitTree;
import dev.hearth.port.ClusterApi;
import dev.hearth.port.ClusterApi.Applied;
import dev.hearth.port.Manifest;
import dev.hearth.port.ObjectRef;
import dev.hearth.recipe.shared.GitUpkeep.FileState;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** A component's objects as they are wanted beside what is there, and who may change what differs. */
record Comparison(List<Row> rows) {
    /**
     * An object.
     *
     * @param application whose mark it has; empty when it has none, and when nothing differs
     * @param followed whether that Application syncs by itself: until it does, nobody undoes what is applied
     * @param standing of its file; what no Application has is Hearth's to change
     */
    record Row(Manifest manifest, Applied applied, Optional<String> application, boolean followed, FileState standing) {
        private GitUpkeep.Tracked tracked() {
            return new GitUpkeep.Tracked(application.orElseThrow(), manifest);
        }

        private boolean followed(FileState as) {
            return followed && standing == as;
        }

        private boolean direct() {
            return standing != FileState.KEPT
                    && (applied == Applied.ABSENT
                            || (!followed
                                    && (applied == Applied.DIFFERENT
                                            || (applied == Applied.FOREIGN && application.isPresent()))));
        }
    }

    static Comparison of(List<Manifest> manifests, ClusterApi api, GitUpkeep upkeep)
            throws ProblemException, InterruptedException {
        Set<ObjectRef> unchanged = api.unchanged(manifests);
        List<Row> rows = SideBySide.all(manifests, manifest -> {
            Applied applied = unchanged.contains(manifest.ref()) ? Applied.SAME : api.compare(manifest);
            boolean differs = applied == Applied.DIFFERENT || applied == Applied.FOREIGN;
            return new Row(
                    manifest,
                    applied,
                    differs ? application(api, manifest.ref()) : Optional.empty(),
                    false,
                    FileState.BEHIND);
        });
        Map<String, Boolean> automatic = new HashMap<>();
        for (String name :
                rows.stream().flatMap(row -> row.application().stream()).collect(Collectors.toSet())) {
            api.objects()
                    .get(ArgoCd.application(name))
                    .ifPresent(found -> automatic.put(name, ArgoCd.automatic(found)));
        }
        List<GitUpkeep.Tracked> tracked = rows.stream()
                .filter(row -> row.application().filter(automatic::containsKey).isPresent())
                .map(Row::tracked)
                .toList();
        Map<ObjectRef, FileState> files = new HashMap<>(tracked.isEmpty() ? Map.of() : upkeep.standing(tracked));
        removed(
                        rows.stream()
                                .filter(row -> row.applied() == Applied.ABSENT)
                                .map(row -> row.manifest().ref())
                                .toList(),
                        api,
                        upkeep)
                .forEach(ref -> files.put(ref, FileState.KEPT));
        return new Comparison(rows.stream()
                .map(row -> new Row(
                        row.manifest(),
                        row.applied(),
                        row.application(),
                        row.application()
                                .filter(name -> automatic.getOrDefault(name, false))
                                .isPresent(),
                        files.getOrDefault(row.manifest().ref(), row.standing())))
                .toList());
    }

    /**
     * Of these, what its owner removed from Git. Where nobody can read that, all that is absent is made: the repository
     * may stand on it.
     */
    static Set<ObjectRef> removed(List<ObjectRef> objects, ClusterApi api, GitUpkeep upkeep)
            throws ProblemException, InterruptedException {
        if (objects.isEmpty()
                || api.objects().get(ArgoCd.application(GitTree.ROOT)).isEmpty()) {
            return Set.of();
        }
        try {
            return upkeep.removed(objects);
        } catch (ProblemException e) {
            return Set.of();
        }
    }

    /** What somebody else made and nobody said that Hearth may have. */
    Optional<ObjectRef> foreign() {
        return rows.stream()
                .filter(row ->
                        row.applied() == Applied.FOREIGN && row.application().isEmpty())
                .map(row -> row.manifest().ref())
                .findFirst();
    }

    List<Change> changes() {
        List<Change> changes = new ArrayList<>();
        for (Row row : rows) {
            String object = row.manifest().ref().toString();
            if (row.direct()) {
                changes.add(new Change(
                        row.applied() == Applied.ABSENT ? Change.Verb.CREATE : Change.Verb.CHANGE, object, "cluster"));
            } else if (row.followed(FileState.BEHIND)) {
                changes.add(new Change(Change.Verb.CHANGE, object, "repository"));
            }
        }
        return changes;
    }

    boolean drifted() {
        return changes().stream().anyMatch(change -> change.verb() == Change.Verb.CHANGE);
    }

    /** To be applied. */
    List<Manifest> direct() {
        return rows.stream().filter(Row::direct).map(Row::manifest).toList();
    }

    /** To be written into the repository. */
    List<GitUpkeep.Tracked> behind() {
        return rows.stream()
                .filter(row -> row.followed(FileState.BEHIND))
                .map(Row::tracked)
                .toList();
    }

    /** In the repository as wanted, and not in the cluster yet. */
    List<GitUpkeep.Tracked> underWay() {
        return rows.stream()
                .filter(row -> row.followed(FileState.WRITTEN))
                .map(Row::tracked)
                .toList();
    }

    /**
     * What Git says or is about to say as the plan does, and Hearth once applied otherwise: some of its fields are
     * still Hearth's.
     */
    List<Manifest> shared() {
        return rows.stream()
                .filter(row -> row.applied() == Applied.DIFFERENT
                        && (row.followed(FileState.BEHIND) || row.followed(FileState.WRITTEN)))
                .map(Row::manifest)
                .toList();
    }

    /** What stays as its owner has it in Git. */
    Set<ObjectRef> theirs() {
        return rows.stream()
                .filter(row -> row.standing() == FileState.KEPT)
                .map(row -> row.manifest().ref())
                .collect(Collectors.toSet());
    }

    /** Whether something stays away, because its owner removed it from Git and from the cluster. */
    boolean removed() {
        return rows.stream().anyMatch(row -> row.applied() == Applied.ABSENT && row.standing() == FileState.KEPT);
    }

    /** How many are otherwise than the plan says because their owner changed or removed them in Git. */
    int kept() {
        return (int)
                rows.stream().filter(row -> row.standing() == FileState.KEPT).count();
    }

    private static Optional<String> application(ClusterApi api, ObjectRef ref)
            throws ProblemException, InterruptedException {
        return api.objects()
                .get(ref)
                .map(found -> found.texts("metadata", "annotations").get(GitTree.TRACKED))
                .map(id -> id.substring(0, Math.max(0, id.indexOf(':'))));
    }
}
