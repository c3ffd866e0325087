// SPDX-License-Identifier: Apache-2.0
package dev.hearth.engine.plan;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;

/** Sorts steps topologically with Kahn's algorithm. Among steps that are ready, the original order is preserved. */
final class TopologicalSorter {
    private final List<? extends Step> steps;
    /** For each step, the indexes of its dependencies. */
    private final List<List<Integer>> dependencies = new ArrayList<>();

    private TopologicalSorter(List<? extends Step> steps) {
        this.steps = steps;
    }

    static List<Step> sort(List<? extends Step> steps) {
        TopologicalSorter sorter = new TopologicalSorter(steps);
        List<String> errors = sorter.resolveEdges();
        if (!errors.isEmpty()) {
            throw new InvalidPlanException(errors);
        }
        return sorter.sortSteps();
    }

    private List<String> resolveEdges() {
        List<String> errors = new ArrayList<>();
        Map<StepId, Integer> indexes = new HashMap<>();
        for (int i = 0; i < steps.size(); i++) {
            if (indexes.putIfAbsent(steps.get(i).info().id(), i) != null) {
                errors.add("two steps are called " + steps.get(i).info().id());
            }
        }
        for (Step step : steps) {
            TreeSet<Integer> earlier = new TreeSet<>();
            for (Edge edge : step.info().edges()) {
                Integer index = indexes.get(edge.dependency());
                if (index == null) {
                    errors.add(step.info().id() + " waits for " + edge.dependency() + ", which is not in the plan");
                } else {
                    earlier.add(index);
                }
            }
            dependencies.add(List.copyOf(earlier));
        }
        return errors;
    }

    private List<Step> sortSteps() {
        int[] unresolved = dependencies.stream().mapToInt(List::size).toArray();
        List<List<Integer>> dependents = new ArrayList<>();
        steps.forEach(step -> dependents.add(new ArrayList<>()));
        TreeSet<Integer> ready = new TreeSet<>();
        for (int i = 0; i < unresolved.length; i++) {
            for (int earlier : dependencies.get(i)) {
                dependents.get(earlier).add(i);
            }
            if (unresolved[i] == 0) {
                ready.add(i);
            }
        }
        List<Step> sorted = new ArrayList<>();
        for (Integer index = ready.pollFirst(); index != null; index = ready.pollFirst()) {
            sorted.add(steps.get(index));
            for (int next : dependents.get(index)) {
                if (--unresolved[next] == 0) {
                    ready.add(next);
                }
            }
        }
        if (sorted.size() < unresolved.length) {
            throw new InvalidPlanException(List.of("these steps wait for each other: " + describeCycle(unresolved)));
        }
        return sorted;
    }

    /** Follows unresolved edges from the first unsorted step until a step repeats. */
    private String describeCycle(int[] unresolved) {
        int current = 0;
        while (unresolved[current] == 0) {
            current++;
        }
        Deque<Integer> path = new ArrayDeque<>();
        while (!path.contains(current)) {
            path.addLast(current);
            current = dependencies.get(current).stream()
                    .filter(index -> unresolved[index] > 0)
                    .findFirst()
                    .orElseThrow();
        }
        while (path.getFirst() != current) {
            path.removeFirst();
        }
        path.addLast(current);
        return String.join(
                " -> ",
                path.stream().map(index -> steps.get(index).info().id().value()).toList());
    }
}
