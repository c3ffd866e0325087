// SPDX-License-Identifier: Apache-2.0
package dev.hearth.recipe.shared;

import dev.hearth.domain.problem.ProblemException;
import dev.hearth.domain.release.ImageName;
import dev.hearth.manifest.Documents;
import dev.hearth.manifest.Images;
import dev.hearth.port.ClusterApi;
import dev.hearth.port.LiveObject;
import dev.hearth.port.Manifest;
import dev.hearth.port.ObjectRef;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** A component that another computer has upgraded: this one kept the older versions, and must not take it back. */
public final class Upgraded {
    private Upgraded() {}

    private record Pair(ImageName planned, ImageName running) {}

    /**
     * What runs and what is planned, as evidence; empty when what runs is no newer, or where only the owner's own
     * change in Git made it so: then everything else follows the plan.
     */
    public static Optional<String> since(Collection<Manifest> planned, ClusterApi api, GitUpkeep upkeep)
            throws ProblemException, InterruptedException {
        List<Manifest> workloads = planned.stream()
                .filter(manifest -> Images.WORKLOADS.contains(manifest.ref().kind()))
                .toList();
        if (newer(workloads, api).isEmpty()) {
            return Optional.empty();
        }
        Set<ObjectRef> theirs = Comparison.of(workloads, api, upkeep).theirs();
        return newer(
                workloads.stream()
                        .filter(manifest -> !theirs.contains(manifest.ref()))
                        .toList(),
                api);
    }

    /**
     * The version of a component is the tag that most of its images have: what runs beside it, as Argo CD's Redis, may
     * well be upgraded alone.
     */
    private static Optional<String> newer(List<Manifest> workloads, ClusterApi api)
            throws ProblemException, InterruptedException {
        List<Pair> pairs = SideBySide.all(workloads, manifest -> {
                    Set<String> running =
                            api.objects().get(manifest.ref()).map(Images::named).orElse(Set.of());
                    return running.isEmpty()
                            ? List.<Pair>of()
                            : pairs(Images.named(new LiveObject(manifest.ref(), Documents.content(manifest))), running);
                })
                .stream()
                .flatMap(List::stream)
                .toList();
        List<String> tags =
                pairs.stream().map(pair -> pair.planned().reference()).sorted().toList();
        Optional<String> version = tags.stream().max(Comparator.comparingInt(tag -> Collections.frequency(tags, tag)));
        return pairs.stream()
                .filter(pair ->
                        version.filter(pair.planned().reference()::equals).isPresent()
                                && pair.running().upgrades(pair.planned()))
                .findFirst()
                .map(pair -> "runs " + pair.running().reference() + ", planned "
                        + pair.planned().reference());
    }

    private static List<Pair> pairs(Set<String> planned, Set<String> running) {
        return planned.stream()
                .map(ImageName::of)
                .flatMap(wanted -> running.stream()
                        .map(ImageName::of)
                        .filter(wanted::sameRepository)
                        .map(found -> new Pair(wanted, found)))
                .toList();
    }
}
