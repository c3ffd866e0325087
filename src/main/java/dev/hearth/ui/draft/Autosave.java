// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.draft;

import dev.hearth.domain.cluster.ClusterDraft;
import dev.hearth.domain.problem.Field;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.port.ClusterStore;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Saves the draft one second after its last change, away from the window's thread. Never loses a change: what is
 * waiting when the window closes is saved by {@link #flush}. Where it goes is {@link Place}'s matter; what others save
 * there, the draft follows.
 */
public final class Autosave {
    private static final Duration QUIET = Duration.ofSeconds(1);
    private static final Duration AGAIN = Duration.ofSeconds(5);
    private static final Field NAME = Field.of("name");

    private final DraftModel model;
    private final Executor ui;
    private final Delay delay;
    private final Consumer<Optional<Problem>> heard;
    private final Place place;
    private Optional<ClusterDraft> waiting = Optional.empty();
    private Runnable cancel = () -> {};

    /** @param heard hears on the window's thread how each save went: empty when it is saved */
    public Autosave(ClusterStore store, DraftModel model, Executor ui, Delay delay, Consumer<Optional<Problem>> heard) {
        this.model = model;
        this.ui = ui;
        this.delay = delay;
        this.heard = heard;
        this.place = new Place(store);
        model.draftProperty().addListener((all, was, is) -> changed(is));
        model.storedIn(this::follow);
    }

    /**
     * Opens another draft in the model; what waits of the one before is saved first, in its own place. On the window's
     * thread.
     *
     * @param kept what is kept of it; empty for one that is not kept yet
     */
    public void open(ClusterDraft draft, Optional<ClusterDraft> kept) {
        flush();
        place.open(draft, kept);
        model.holdName(Optional.empty());
        model.open(draft);
    }

    /**
     * Saves at once what is waiting; blocks while it is written, and while another thread writes.
     *
     * @return why it is not saved; empty when nothing is left to be saved
     */
    public Optional<Problem> flush() {
        synchronized (place) {
            return take().flatMap(this::save);
        }
    }

    /** Whether anything was changed since the last save, or could not be saved. */
    public synchronized boolean waits() {
        return waiting.isPresent();
    }

    /**
     * What the draft that is open now is kept under once all is saved, whatever it is called and whatever is open by
     * then; empty while it cannot be kept. What is returned blocks as {@link #flush}. On the window's thread.
     */
    Supplier<Optional<String>> keptAs() {
        int number = place.number();
        return () -> {
            flush();
            return place.kept(number);
        };
    }

    private boolean follow(boolean runs) throws ProblemException {
        synchronized (place) {
            Optional<Problem> unsaved = runs && place.claim() ? save(model.get()) : flush();
            Optional<Problem> changed = unsaved.filter(problem -> problem.code() == ProblemCode.STORE_CHANGED);
            if (changed.isPresent()) {
                throw changed.get().asException();
            }
            Optional<ClusterDraft> news = place.news();
            Optional<ClusterDraft> before = place.there();
            news.ifPresent(other -> ui.execute(() -> take(before, other)));
            return news.isPresent();
        }
    }

    /** What was typed or opened meanwhile is not lost: saving what was typed tells that both were changed. */
    private void take(Optional<ClusterDraft> before, ClusterDraft other) {
        if (place.there().equals(before) && place.shows(model.get())) {
            place.open(other, Optional.of(other));
            model.replace(other);
        }
    }

    private synchronized void changed(ClusterDraft draft) {
        waiting = Optional.of(draft);
        cancel.run();
        cancel = delay.after(QUIET, this::flush);
    }

    /** A disk may have room again; unless there is something newer to save by then. */
    private synchronized void again(ClusterDraft draft) {
        if (waiting.isEmpty()) {
            waiting = Optional.of(draft);
            cancel.run();
            cancel = delay.after(AGAIN, this::flush);
        }
    }

    private synchronized Optional<ClusterDraft> take() {
        Optional<ClusterDraft> taken = waiting;
        waiting = Optional.empty();
        return taken;
    }

    private Optional<Problem> save(ClusterDraft draft) {
        Optional<Problem> failure = Optional.empty();
        Optional<Problem> name = Optional.empty();
        try {
            // A field is left later than its draft is saved: a token may still be in the address.
            name = place.save(draft.withPlatform(
                            draft.platform().withGit(draft.platform().git().withoutLogin())))
                    .map(problem -> problem.at(NAME));
        } catch (ProblemException e) {
            failure = Optional.of(e.problem());
            again(draft);
        }
        Optional<Problem> result = failure;
        Optional<Problem> held = name;
        ui.execute(() -> {
            if (model.get().name().equals(draft.name())) {
                model.holdName(held);
            }
            // Nobody who merely hears of it has to try what is tried again anyway.
            heard.accept(result.map(problem ->
                    problem.code() == ProblemCode.STORE_UNWRITABLE ? problem.with("code", "draft") : problem));
        });
        return result;
    }

    /** Runs something later, on a thread that may block. */
    @FunctionalInterface
    public interface Delay {
        /** @return forgets it, when it has not begun */
        Runnable after(Duration wait, Runnable task);
    }
}
