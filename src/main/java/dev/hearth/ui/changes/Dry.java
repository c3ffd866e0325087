// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.changes;

import dev.hearth.domain.problem.Problem;
import dev.hearth.engine.plan.Change;
import dev.hearth.engine.plan.StepId;
import dev.hearth.engine.run.Entry;
import dev.hearth.engine.run.Event;
import dev.hearth.ui.Workbench.Prepared;
import dev.hearth.ui.draft.Withheld;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * What a dry run has found so far; a fold over its events.
 *
 * @param looked how many steps have been looked at
 * @param right evidence of those that are right already
 * @param found changes by the ordinal of their step
 * @param changes by place, then by component, in the plan's order
 * @param failed problems of steps that cannot be done; those for want of a secret are at the field where it is entered
 */
public record Dry(
        int looked,
        Map<StepId, String> right,
        SortedMap<Integer, List<Change>> found,
        Map<String, Map<String, List<Change>>> changes,
        Map<StepId, Problem> failed) {
    /** What only a run of this plan puts on a node. */
    private static final Set<String> BEGINNINGS =
            Set.of("upload-k3s", "config", "install", "join-server", "join-agent");

    public static Dry begin() {
        return new Dry(0, Map.of(), new TreeMap<>(), Map.of(), Map.of());
    }

    public Dry with(List<Entry> entries, Prepared prepared) {
        Dry dry = this;
        for (Entry entry : entries) {
            dry = dry.with(entry.event(), prepared);
        }
        return dry;
    }

    public Dry with(Event event, Prepared prepared) {
        return switch (event) {
            case Event.StepSatisfied satisfied -> {
                Map<StepId, String> all = new LinkedHashMap<>(right);
                all.put(satisfied.step(), satisfied.evidence());
                yield new Dry(looked + 1, Map.copyOf(all), found, changes, this.failed);
            }
            case Event.StepWouldAct act -> more(prepared, act, act.changes());
            case Event.StepUnknown later -> more(prepared, later, later.changes());
            case Event.StepFailed failed -> {
                Map<StepId, Problem> all = new LinkedHashMap<>(this.failed);
                all.put(failed.step(), placed(failed, prepared));
                yield new Dry(looked + 1, right, found, changes, Collections.unmodifiableMap(all));
            }
            case Event.StepSkipped skipped -> new Dry(looked + 1, right, found, changes, this.failed);
            default -> this;
        };
    }

    /** In the order in which they came up. */
    public List<Problem> problems() {
        return List.copyOf(failed.values());
    }

    private static Problem placed(Event.StepFailed failed, Prepared prepared) {
        boolean ofNode = prepared.plan()
                .ordinal(failed.step())
                .filter(step -> prepared.plan().info(step).node() != null)
                .isPresent();
        return Withheld.secret(failed.problem())
                ? failed.problem().at(Withheld.field(failed.problem(), ofNode))
                : failed.problem();
    }

    /** What a step that is right already said; empty while it is not known, and when there is something to do. */
    public Optional<String> evidence(String step) {
        return Optional.ofNullable(right.get(StepId.of(step)));
    }

    /**
     * Whether k3s is on some node as this plan puts it there: then it is not the first time that the plan is carried
     * out.
     */
    public boolean begun() {
        return right.keySet().stream()
                .anyMatch(step ->
                        BEGINNINGS.contains(step.value().substring(step.value().indexOf('/') + 1)));
    }

    /** Whether it is on that node. */
    static boolean begun(Set<StepId> right, String node) {
        return BEGINNINGS.stream().anyMatch(step -> right.contains(StepId.of(node + "/" + step)));
    }

    public int count() {
        return count(changes);
    }

    /** How many there are, by place and component. */
    public static int count(Map<String, Map<String, List<Change>>> changes) {
        return changes.values().stream()
                .flatMap(byComponent -> byComponent.values().stream())
                .mapToInt(List::size)
                .sum();
    }

    /** Machines that restart, in the plan's order. */
    public List<String> restarts() {
        return changes.entrySet().stream()
                .filter(place -> restarts(place.getValue()))
                .map(Map.Entry::getKey)
                .toList();
    }

    /**
     * Only what puts a machine right restarts the machine; other restarts are of a service, and stand there by its
     * name.
     */
    public static boolean restarts(Map<String, List<Change>> byComponent) {
        return byComponent.getOrDefault("nodes", List.of()).stream()
                .anyMatch(change -> change.verb() == Change.Verb.RESTART);
    }

    /** Those at one place. */
    public List<Change> at(String place) {
        return changes.getOrDefault(place, Map.of()).values().stream()
                .flatMap(List::stream)
                .toList();
    }

    /** How many there are at one place. */
    public int count(String place) {
        return at(place).size();
    }

    /**
     * Steps are looked at in any order; they are shown in the plan's: this computer, the nodes, the cluster, and each
     * by what comes first.
     */
    private Dry more(Prepared prepared, Event.OfStep event, List<Change> changed) {
        SortedMap<Integer, List<Change>> all = new TreeMap<>(found);
        prepared.plan().ordinal(event.step()).ifPresent(step -> all.put(step, changed));
        Map<String, Map<String, List<Change>>> arranged = new LinkedHashMap<>();
        arranged.put("desktop", new LinkedHashMap<>());
        prepared.spec().nodes().forEach(node -> arranged.put(node.name(), new LinkedHashMap<>()));
        all.forEach((step, changes) ->
                changes.forEach(change -> arranged.computeIfAbsent(change.place(), place -> new LinkedHashMap<>())
                        .merge(prepared.plan().info(step).component(), List.of(change), Dry::both)));
        arranged.values().removeIf(Map::isEmpty);
        return new Dry(looked + 1, right, all, arranged, failed);
    }

    /** Names of the files that will be downloaded. */
    public List<String> downloads() {
        return changes.values().stream()
                .flatMap(byComponent -> byComponent.values().stream())
                .flatMap(List::stream)
                .filter(change -> change.verb() == Change.Verb.DOWNLOAD)
                .map(Change::subject)
                .toList();
    }

    private static List<Change> both(List<Change> some, List<Change> more) {
        List<Change> all = new ArrayList<>(some);
        more.stream().filter(change -> !all.contains(change)).forEach(all::add);
        return List.copyOf(all);
    }
}
