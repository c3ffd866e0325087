// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.run;

import dev.hearth.domain.cluster.ClusterSpec;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.engine.run.StepStatus;
import dev.hearth.port.Diagnosis.Failure;
import dev.hearth.port.Diagnosis.Sight;
import dev.hearth.port.Preflight.Finding;
import dev.hearth.port.Preflight.Offer;
import dev.hearth.ui.Workbench;
import dev.hearth.ui.Workbench.Prepared;
import dev.hearth.ui.draft.DraftModel;
import dev.hearth.ui.wizard.Work;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.beans.value.ObservableValue;

/**
 * What is behind a failure. It is looked for by itself as soon as a step fails, and what Hearth can put right becomes a
 * step of the plan when the user says so. On the window's thread.
 */
public final class Causes {
    private final RunViewModel model;
    private final DraftModel draft;
    private final Workbench bench;
    private final Executor ui;
    private final Executor background;
    private final ObjectProperty<Search> search = new SimpleObjectProperty<>(Search.NONE);
    private Work work;

    /** @param seen empty as long as nothing is known */
    record Search(boolean looking, Optional<Sight> seen) {
        static final Search NONE = new Search(false, Optional.empty());
    }

    /** @param ui runs on the window's thread */
    public Causes(RunViewModel model, DraftModel draft, Workbench bench, Executor ui, Executor background) {
        this.model = model;
        this.draft = draft;
        this.bench = bench;
        this.ui = ui;
        this.background = background;
        this.work = new Work(background, ui);
        model.listen((ordinal, status) -> {
            if (status == StepStatus.FAILED) {
                look();
            }
        });
        // What was seen is about the run that has failed.
        model.phaseProperty().addListener((all, was, is) -> {
            if (is.running() && !was.running()) {
                work.stop();
                search.set(Search.NONE);
            }
        });
    }

    ObservableValue<Search> searchProperty() {
        return search;
    }

    /** The newest failure is the one that counts: a look that goes on began before it. */
    private void look() {
        Optional<Prepared> prepared = model.planProperty().getValue();
        if (prepared.isEmpty()) {
            return;
        }
        List<Failure> failures = IntStream.range(0, prepared.get().plan().size())
                .boxed()
                .flatMap(step -> failure(prepared.get(), step).stream())
                .toList();
        ClusterSpec spec = prepared.get().spec();
        work.stop();
        Work mine = new Work(background, ui);
        work = mine;
        search.set(new Search(true, search.get().seen()));
        mine.run(() -> {
            try {
                Sight seen = bench.diagnosis().look(spec, failures);
                mine.tell(() -> search.set(new Search(false, Optional.of(seen))));
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        });
    }

    private Optional<Failure> failure(Prepared prepared, int step) {
        return model.step(step).problem().map(problem -> prepared.failure(step, problem));
    }

    /** The most likely first; empty when nothing was found, or not yet. */
    List<Finding> of(int step) {
        return model.planProperty()
                .getValue()
                .flatMap(prepared -> failure(prepared, step))
                .flatMap(failure -> search.get().seen().map(seen -> seen.causes(failure)))
                .orElse(List.of());
    }

    /** Whether what puts it right could be a step of this plan. */
    boolean mendable(Finding cause) {
        return !cause.offers().isEmpty()
                && model.planProperty().getValue().filter(Prepared::builds).isPresent();
    }

    /** It becomes a part of the plan, and the run goes on by that. */
    void mend(Finding cause) {
        Optional<Prepared> old = model.planProperty().getValue();
        if (old.isEmpty() || model.atWork() || !mendable(cause)) {
            return;
        }
        draft.edit(some -> some.withDecisions(
                some.decisions().mend(cause.offers().stream().map(Offer::id).toList(), true)));
        ClusterSpec spec = old.get().spec().withDecisions(draft.get().decisions());
        BooleanSupplier stays = model.stay();
        Work mine = new Work(background, ui);
        mine.run(() -> {
            try {
                Prepared more = switch (old.get().errand()) {
                    case REPAIR -> bench.operations().repair(spec);
                    case SEALING_KEY -> bench.operations().newSealingKey(spec);
                    case UPGRADE -> bench.operations().upgrade(spec);
                    default -> bench.prepare(spec).as(old.get().errand());
                };
                mine.tell(() -> {
                    // Pressed twice, it begins once.
                    if (stays.getAsBoolean() && !model.atWork()) {
                        draft.preparedProperty().set(Optional.of(more));
                        if (!model.goOn(more)) {
                            draft.preparedProperty().set(old);
                        }
                    }
                });
            } catch (ProblemException e) {
                mine.tell(() -> {
                    if (stays.getAsBoolean()) {
                        model.refused(e.problem());
                    }
                });
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        });
    }
}
