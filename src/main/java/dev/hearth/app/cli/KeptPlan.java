// SPDX-License-Identifier: Apache-2.0
package dev.hearth.app.cli;

import dev.hearth.domain.cluster.ClusterDraft;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.engine.plan.Change;
import dev.hearth.engine.run.Entry;
import dev.hearth.engine.run.Event;
import dev.hearth.port.ClusterStore;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * A plan that becomes the cluster's with its run: the window shows it, and the recovery kit holds it. Where the run
 * ends before it does anything but download, the one from before is the cluster's again.
 */
final class KeptPlan implements Consumer<Entry> {
    private final ClusterStore store;
    private final ClusterDraft plan;
    private final Undo undo;
    private volatile Optional<ClusterDraft> before;
    private volatile boolean acted;

    /** Takes back what was written besides. */
    @FunctionalInterface
    interface Undo {
        void run() throws ProblemException;
    }

    KeptPlan(ClusterStore store, ClusterDraft plan) {
        this(store, plan, Optional.empty(), () -> {});
    }

    /** @param before the cluster's plan until now, where none is kept */
    KeptPlan(ClusterStore store, ClusterDraft plan, Optional<ClusterDraft> before, Undo undo) {
        this.store = store;
        this.plan = plan;
        this.before = before;
        this.undo = undo;
    }

    void begin() throws ProblemException {
        try {
            before = Optional.of(store.load(plan.name()));
        } catch (ProblemException e) {
            // none is kept here: what was given counts
        }
        store.save(plan);
    }

    @Override
    public void accept(Entry entry) {
        if (entry.event() instanceof Event.StepActing acting) {
            acted = acted || Change.matter(acting.changes());
        } else if (entry.event() instanceof Event.RunEnded ended) {
            try {
                // After Ctrl-C nobody is left who would do it later.
                end(ended.outcome());
            } catch (ProblemException e) {
                // who waits for the run tries again, and tells
            }
        }
    }

    void end(Event.Outcome outcome) throws ProblemException {
        if (outcome != Event.Outcome.READY && !acted && before.isPresent()) {
            undo.run();
            store.save(before.get());
            before = Optional.empty();
        }
    }
}
