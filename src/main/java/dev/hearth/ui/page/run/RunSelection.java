// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.run;

import dev.hearth.application.progress.RunOutline.Section;
import dev.hearth.application.progress.RunSummary;
import dev.hearth.domain.component.ComponentId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import javafx.beans.value.ObservableValue;

/** The selected component and step. Both follow the run until the user picks one. */
final class RunSelection {
    private final ObservableValue<Optional<RunSummary>> summary;
    private final List<Runnable> listeners = new ArrayList<>();
    private Optional<ComponentId> pickedComponent = Optional.empty();
    private Optional<Integer> pickedStep = Optional.empty();

    RunSelection(ObservableValue<Optional<RunSummary>> summary) {
        this.summary = summary;
    }

    /** Adds a listener for the user's picks. */
    void onPicked(Runnable listener) {
        listeners.add(listener);
    }

    /** Keeps a component selected while the run moves on. */
    void pickComponent(ComponentId id) {
        pickedComponent = Optional.of(id);
        pickedStep = Optional.empty();
        listeners.forEach(Runnable::run);
    }

    void pickStep(int ordinal) {
        pickedStep = Optional.of(ordinal);
        listeners.forEach(Runnable::run);
    }

    /** Forgets the user's picks, from the next update on. */
    void followRun() {
        pickedComponent = Optional.empty();
        pickedStep = Optional.empty();
    }

    /** Returns the picked component, or else the one that the run is at. A run that has succeeded is at none. */
    Optional<Section> marked() {
        return summary.getValue()
                .flatMap(current ->
                        pickedComponent.flatMap(current.outline()::section).or(current::current));
    }

    /** Returns the component to describe: the marked one, or else the first that the run changed. */
    Optional<Section> section() {
        return marked().or(() -> summary.getValue()
                .flatMap(current -> current.outline().sections().stream()
                        .min(Comparator.comparing(section -> !current.hasApplied(section)))));
    }

    /** Returns the picked step, or else the most relevant one of the picked component or of the whole run. */
    Optional<Integer> step() {
        return pickedStep.or(() -> summary.getValue()
                .flatMap(current -> current.mostRelevantStep(pickedComponent
                        .flatMap(current.outline()::section)
                        .map(Section::steps)
                        .orElseGet(() -> IntStream.range(0, current.run().plan().size())
                                .boxed()
                                .toList()))));
    }
}
