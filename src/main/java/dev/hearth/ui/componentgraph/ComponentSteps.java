// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.componentgraph;

import dev.hearth.application.run.PreparedPlan;
import dev.hearth.domain.component.ComponentId;
import dev.hearth.domain.component.ComponentInfo;
import dev.hearth.engine.plan.StepInfo;
import dev.hearth.engine.state.StepState;
import dev.hearth.engine.state.StepStatus;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Assigns every step of a plan to one of its components, so that no failure is left without a card. */
public final class ComponentSteps {
    /** The group of the steps that write the recovery kit. */
    private static final String RECOVERY_GROUP = "recovery";

    private final PreparedPlan prepared;
    private final List<ComponentId> installOrder;
    /** Indexed by ordinal. */
    private final List<ComponentId> owners = new ArrayList<>();

    public ComponentSteps(PreparedPlan prepared) {
        this.prepared = prepared;
        this.installOrder =
                prepared.components().stream().map(ComponentInfo::id).toList();
        for (int ordinal = 0; ordinal < prepared.plan().size(); ordinal++) {
            owners.add(findOwner(prepared.plan().info(ordinal)));
        }
    }

    /**
     * A recovery kit step belongs to the component whose keys it saves. Other shared steps, such as downloads and
     * joins, belong to k3s.
     */
    private ComponentId findOwner(StepInfo step) {
        if (step.component().equals(RECOVERY_GROUP)) {
            return step.edges().stream()
                    .flatMap(edge -> prepared.plan().ordinal(edge.dependency()).stream())
                    .map(owners::get)
                    .max(Comparator.comparingInt(installOrder::indexOf))
                    .orElse(ComponentId.K3S);
        }
        ComponentId named = new ComponentId(step.component());
        return installOrder.contains(named) ? named : ComponentId.K3S;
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
