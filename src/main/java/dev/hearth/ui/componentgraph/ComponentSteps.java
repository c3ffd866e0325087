// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.componentgraph;

import dev.hearth.application.run.PreparedPlan;
import dev.hearth.application.run.StepOwners;
import dev.hearth.domain.component.ComponentId;
import dev.hearth.domain.component.ComponentInfo;
import dev.hearth.engine.state.StepState;
import dev.hearth.engine.state.StepStatus;
import java.util.List;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Assigns every step of a plan to one of its components, so that no failure is left without a card. */
public final class ComponentSteps {
    private final PreparedPlan prepared;
    private final List<ComponentId> installOrder;
    /** Indexed by ordinal. */
    private final List<ComponentId> owners;

    public ComponentSteps(PreparedPlan prepared) {
        this.prepared = prepared;
        this.installOrder =
                prepared.components().stream().map(ComponentInfo::id).toList();
        this.owners = StepOwners.of(prepared);
    }

    public PreparedPlan prepared() {
        return prepared;
    }

    public ComponentId ownerOf(int ordinal) {
        return owners.get(ordinal);
    }

    /** Returns the position of the step's component in the install order. */
    public int installPosition(int ordinal) {
        return installOrder.indexOf(ownerOf(ordinal));
    }

    /** Returns the ordinals of the component's steps, in ascending order. */
    public List<Integer> stepsOf(ComponentId component) {
        return IntStream.range(0, owners.size())
                .filter(ordinal -> ownerOf(ordinal).equals(component))
                .boxed()
                .toList();
    }

    /**
     * Returns the step that best explains the component's state: a failed, stalled, running or unfinished one, in that
     * order, and otherwise its last. Returns -1 if it has no steps.
     */
    public int mostRelevantStep(ComponentId component, IntFunction<StepState> states) {
        List<Integer> steps = stepsOf(component);
        return Stream.<Predicate<StepState>>of(
                        step -> step.status() == StepStatus.FAILED,
                        step -> step.currentSuspectedCause().isPresent(),
                        step -> step.status().isRunning(),
                        step -> step.status() == StepStatus.NEEDED,
                        step -> !step.status().isReady())
                .flatMap(test -> steps.stream().filter(ordinal -> test.test(states.apply(ordinal))))
                .findFirst()
                .orElseGet(() -> steps.isEmpty() ? -1 : steps.getLast());
    }
}
