// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.window;

import dev.hearth.engine.run.RunState;
import dev.hearth.ui.Workbench.Prepared;
import dev.hearth.ui.fx.UiThread;
import dev.hearth.ui.wizard.PageId;
import java.time.Duration;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Looks at an open window as a person would who clicks through it: every page is drawn, and practice builds its
 * cluster. Not on the window's thread.
 */
public final class Inspection {
    private static final long PATIENCE_SECONDS = 120;
    private final HearthWindow window;

    /** Nothing moves by itself from now on: nobody looks. */
    public Inspection(HearthWindow window) throws InterruptedException {
        this.window = window;
        onWindow(() -> {
            window.scene().getPreferences().setReducedMotion(true);
            return true;
        });
    }

    /**
     * Draws every page there is, with what the session has on it: first piece by piece, as it happens while somebody
     * uses the window, then whole.
     *
     * @return how long each kept the window's thread from everything else at most
     */
    public Map<PageId, Duration> pages() throws InterruptedException {
        Map<PageId, Duration> most = new EnumMap<>(PageId.class);
        Session session = onWindow(window::session);
        ahead(session, most);
        for (PageId page : onWindow(() -> session.wizard().pageIds())) {
            CountDownLatch drawn = new CountDownLatch(1);
            // As after a click: the next frame styles what it led to, and lays it out.
            onWindow(() -> busy(most, () -> {
                session.wizard().lead(page);
                return Optional.of(page);
            }));
            onWindow(() -> busy(most, () -> {
                window.scene().getRoot().applyCss();
                window.scene().getRoot().layout();
                return Optional.of(page);
            }));
            onWindow(() -> {
                Frames.drawn(() -> true, drawn::countDown);
                return true;
            });
            if (!drawn.await(PATIENCE_SECONDS, TimeUnit.SECONDS)) {
                throw new IllegalStateException(page + " was not drawn");
            }
        }
        return most;
    }

    private static void ahead(Session session, Map<PageId, Duration> most) throws InterruptedException {
        while (onWindow(() -> busy(most, session.view()::prepare)).isPresent()) {
            // until none is left
        }
    }

    private static Optional<PageId> busy(Map<PageId, Duration> most, Supplier<Optional<PageId>> work) {
        long begun = System.nanoTime();
        Optional<PageId> page = work.get();
        page.ifPresent(id -> most.merge(
                id,
                Duration.ofNanos(System.nanoTime() - begun),
                (one, other) -> one.compareTo(other) > 0 ? one : other));
        return page;
    }

    public void practise() throws InterruptedException {
        CountDownLatch open = new CountDownLatch(1);
        onWindow(() -> {
            window.practise(open::countDown);
            return true;
        });
        if (!open.await(PATIENCE_SECONDS, TimeUnit.SECONDS)) {
            throw new IllegalStateException("there is no homelab");
        }
    }

    /**
     * Builds the cluster of the open draft on the run page, after its plan was there to be read; empty when either did
     * not end in time.
     */
    public Optional<RunState> build() throws InterruptedException {
        Session session = onWindow(window::session);
        BlockingQueue<Prepared> plans = new LinkedBlockingQueue<>();
        BlockingQueue<RunState> ended = new LinkedBlockingQueue<>();
        onWindow(() -> {
            session.wizard().lead(PageId.REVIEW);
            session.plan().subscribe(plan -> plan.ifPresent(plans::add));
            session.draft().ranProperty().addListener((all, was, is) -> is.ifPresent(ended::add));
            return true;
        });
        Prepared read = plans.poll(PATIENCE_SECONDS, TimeUnit.SECONDS);
        if (read == null) {
            return Optional.empty();
        }
        ahead(session, new EnumMap<>(PageId.class));
        onWindow(() -> {
            session.run(read);
            return true;
        });
        return Optional.ofNullable(ended.poll(PATIENCE_SECONDS, TimeUnit.SECONDS));
    }

    /** What is thrown on the window's thread is thrown here. */
    private static <T> T onWindow(Callable<T> work) throws InterruptedException {
        FutureTask<T> task = new FutureTask<>(work);
        UiThread.later(task);
        try {
            return task.get();
        } catch (ExecutionException e) {
            throw new IllegalStateException(e.getCause());
        }
    }
}
