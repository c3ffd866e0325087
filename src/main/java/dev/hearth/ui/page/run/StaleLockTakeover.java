// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.run;

import dev.hearth.application.run.PreparedPlan;
import dev.hearth.application.run.RunPreparedPlan;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.ui.wizard.BackgroundTask;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;

/**
 * Releases, in the background, the cluster lock of another Hearth instance that has stopped responding. Offered when a
 * run failed because of a stale lock.
 */
public final class StaleLockTakeover {
    private final RunViewModel model;
    private final RunPreparedPlan runPlan;
    private final Executor ui;
    private final Executor background;
    private boolean inProgress;

    /** @param ui executes on the FX thread */
    public StaleLockTakeover(RunViewModel model, RunPreparedPlan runPlan, Executor ui, Executor background) {
        this.model = model;
        this.runPlan = runPlan;
        this.ui = ui;
        this.background = background;
    }

    boolean isOffered() {
        return model.problems().getValue().stream()
                .anyMatch(problem -> problem.code() == ProblemCode.CLUSTER_LOCK_STALE);
    }

    /** @param onSuccess called on the FX thread afterwards, unless the takeover failed or the user has left the page */
    void start(Runnable onSuccess) {
        Optional<PreparedPlan> plan = model.planProperty().getValue();
        if (inProgress || plan.isEmpty() || !isOffered()) {
            return;
        }
        inProgress = true;
        BooleanSupplier stillOnPage = model.stillOnPageCheck();
        model.noticeProperty().set(model.texts().get("run.taking-over"));
        BackgroundTask work = new BackgroundTask(background, ui);
        work.run(() -> {
            Optional<Optional<Problem>> result = releaseLock(plan.get());
            work.publish(() -> {
                inProgress = false;
                result.filter(ignored -> model.planProperty().getValue().equals(plan))
                        .ifPresent(refusal -> refusal.ifPresentOrElse(model::onRefused, () -> {
                            model.noticeProperty().set("");
                            if (stillOnPage.getAsBoolean()) {
                                onSuccess.run();
                            }
                        }));
            });
        });
    }

    /**
     * Releases the lock and returns the problem that prevented it, if any. The outer optional is empty if the thread
     * was interrupted.
     */
    private Optional<Optional<Problem>> releaseLock(PreparedPlan prepared) {
        try {
            runPlan.takeOver(prepared.spec());
            return Optional.of(Optional.empty());
        } catch (ProblemException e) {
            return Optional.of(Optional.of(e.problem()));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Optional.empty();
        }
    }
}
