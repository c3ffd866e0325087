// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.review;

import dev.hearth.domain.component.ComponentId;
import dev.hearth.engine.plan.PlannedChange;
import dev.hearth.engine.state.JournalEntry;
import dev.hearth.engine.state.RunState;
import dev.hearth.i18n.Texts;
import dev.hearth.ui.componentgraph.ComponentGraphViewModel;
import dev.hearth.ui.componentgraph.ComponentSteps;
import dev.hearth.ui.graph.PlanLabels;
import dev.hearth.ui.steps.StepDetail;
import dev.hearth.ui.steps.StepDetailFactory;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import javafx.beans.property.IntegerProperty;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleIntegerProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.beans.value.ObservableValue;

/** The state of each step in the dry run, and the selected component and step. */
final class ReviewSelection {
    private final ComponentGraphViewModel components;
    private final PlanLabels labels;
    private final InstantSource clock;
    private final ObjectProperty<Optional<RunState>> run = new SimpleObjectProperty<>(Optional.empty());
    private final IntegerProperty selectedStep = new SimpleIntegerProperty(-1);
    private final ObjectProperty<Optional<StepDetail>> detail = new SimpleObjectProperty<>(Optional.empty());
    private final ObjectProperty<List<PlannedChange>> changes = new SimpleObjectProperty<>(List.of());
    private Optional<ComponentSteps> steps = Optional.empty();
    private boolean stepPicked;

    ReviewSelection(ComponentGraphViewModel components, Texts texts, InstantSource clock) {
        this.components = components;
        this.labels = PlanLabels.forDryRun(texts);
        this.clock = clock;
        components.selectedIdProperty().subscribe(this::update);
    }

    /** Starts over with the plan of a new dry run. */
    void start(ComponentSteps newSteps) {
        steps = Optional.of(newSteps);
        stepPicked = false;
        selectedStep.set(-1);
        run.set(Optional.of(RunState.of(newSteps.prepared().plan())));
        update();
    }

    void apply(List<JournalEntry> entries) {
        run.get().ifPresent(before -> {
            RunState after = before;
            for (JournalEntry entry : entries) {
                after = after.apply(entry);
            }
            run.set(Optional.of(after));
        });
        update();
    }

    void selectComponent(ComponentId id) {
        stepPicked = false;
        components.pick(id);
        update();
    }

    void selectStep(int ordinal) {
        stepPicked = true;
        selectedStep.set(ordinal);
        steps.ifPresent(current -> components.pick(current.ownerOf(ordinal)));
        update();
    }

    boolean isInSelectedComponent(int ordinal) {
        return steps.filter(current -> current.ownerOf(ordinal)
                        .equals(components.selectedIdProperty().getValue()))
                .isPresent();
    }

    private void update() {
        if (steps.isEmpty() || run.get().isEmpty()) {
            return;
        }
        RunState state = run.get().get();
        ComponentId component = components.selectedIdProperty().getValue();
        if (!stepPicked) {
            selectedStep.set(steps.get().mostRelevantStep(component, state::step));
        }
        changes.set(steps.get().stepsOf(component).stream()
                .flatMap(step -> state.step(step.intValue()).work().changes().stream())
                .distinct()
                .toList());
        updateDetail(state);
    }

    private void updateDetail(RunState state) {
        int ordinal = selectedStep.get();
        detail.set(
                ordinal < 0
                        ? Optional.empty()
                        : Optional.of(new StepDetailFactory(state.plan(), labels, Optional.empty())
                                .create(
                                        state.step(ordinal),
                                        ordinal,
                                        clock.instant(),
                                        step -> state.step(step).evidence().message())));
    }

    PlanLabels labels() {
        return labels;
    }

    /** The state of the dry run, or empty before the first one. */
    ObservableValue<Optional<RunState>> runProperty() {
        return run;
    }

    /** The ordinal of the selected step, or -1. */
    ObservableValue<Number> selectedStepProperty() {
        return selectedStep;
    }

    ObservableValue<Optional<StepDetail>> detailProperty() {
        return detail;
    }

    /** The changes of the selected component. */
    ObservableValue<List<PlannedChange>> changesProperty() {
        return changes;
    }
}
