// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.kit;

import dev.hearth.ui.fx.UiThread;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;

/**
 * Watches the window's thread: names what keeps it from the next event for too long. Counted is the time that the
 * thread itself works, and that in which it waits in Hearth's code for something else; not the time in which a busy
 * machine gives it no processor.
 */
public final class Watchdog implements AutoCloseable {
    private static final long EVERY_MILLIS = 1;
    /** What a user does not notice. */
    public static final long MOST_MILLIS = 100;

    private static final long FIRST_MILLIS = 1500;
    private static final long LATE_MILLIS = 300;
    private static final int STEPS = 20_000_000;
    private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();
    /**
     * What looks at the window instead of being it: pictures, walks through the scene, and the screen of a toolkit that
     * has none.
     */
    private static final List<String> LOOKERS = Stream.of(
                    Screenshots.class, Accessible.class, Clipped.class, Unbundled.class, Tour.class)
            .map(Class::getName)
            .toList();

    private static final String SCREEN = "com.sun.glass.ui.headless.HeadlessWindow";

    private final long working;
    private final long waiting;
    private final Thread watched = Ui.get(Thread::currentThread);
    private final Map<String, String> found = Collections.synchronizedMap(new LinkedHashMap<>());
    private final AtomicLong longest = new AtomicLong();
    private final Map<String, Long> each = Collections.synchronizedMap(new LinkedHashMap<>());
    private final Thread watcher = Thread.ofPlatform().daemon().name("watchdog").unstarted(this::watch);
    private final AtomicLong judged = new AtomicLong();
    private volatile String step = "";

    /**
     * @param working how long one event may take of the thread's own time, in milliseconds of a usual desktop
     * @param waiting how long it may wait for something else, in milliseconds
     */
    public Watchdog(long working, long waiting) {
        this.working = working;
        this.waiting = waiting;
        watcher.start();
    }

    /**
     * For a way that is gone once, on a machine that does other things as well: whoever holds one of the toolkit's
     * locks is late there. {@link #MOST_MILLIS} is for ways that can be gone again.
     */
    public static Watchdog ofATour() {
        return new Watchdog(FIRST_MILLIS, LATE_MILLIS);
    }

    /** What is done from now on. */
    public void step(String name) {
        step = name;
    }

    /** By the step in which something took too long: how long, and where it was then. */
    public Map<String, String> found() {
        return new LinkedHashMap<>(found);
    }

    /** Waits until all is judged that the thread has done before. */
    public void catchUp() {
        long before = judged.get();
        Ui.await("the watchdog has caught up", () -> judged.get() > before + 1);
    }

    /** In milliseconds. */
    public long longest() {
        return longest.get();
    }

    /** The longest of each step, in milliseconds. */
    public Map<String, Long> each() {
        return new LinkedHashMap<>(each);
    }

    private void watch() {
        try {
            while (true) {
                event();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** From now to when the thread comes to something new. */
    private void event() throws InterruptedException {
        AtomicBoolean reached = new AtomicBoolean();
        long before = THREADS.getThreadCpuTime(watched.threadId());
        long worked = 0;
        long waited = 0;
        String where = "";
        UiThread.later(() -> reached.set(true));
        while (!reached.get()) {
            Thread.sleep(EVERY_MILLIS);
            StackTraceElement[] stack = watched.getStackTrace();
            long now = THREADS.getThreadCpuTime(watched.threadId());
            boolean looks = looksOn(stack);
            worked += looks ? 0 : now - before;
            before = now;
            Optional<StackTraceElement> ours = ours(stack);
            if (ours.isPresent() && !looks && !reached.get()) {
                where = ours.get().toString();
                waited += watched.getState() == Thread.State.RUNNABLE ? 0 : EVERY_MILLIS;
            }
        }
        long millis = worked / 1_000_000;
        longest.accumulateAndGet(millis + waited, Math::max);
        each.merge(step, millis + waited, Math::max);
        if (waited > waiting || millis > working && millis > working * slowness()) {
            found.put(step, "%d ms at work, %d ms waiting, last in %s".formatted(millis, waited, where));
        }
        judged.incrementAndGet();
    }

    /**
     * How many times longer than on a usual desktop (6 cycles a step, 3 GHz) plain work takes just now: other machines
     * may have the same processor.
     */
    public static double slowness() {
        long best = Long.MAX_VALUE;
        long value = 1;
        for (int round = 0; round < 3; round++) {
            long before = THREADS.getCurrentThreadCpuTime();
            for (int i = 0; i < STEPS; i++) {
                value ^= value << 13;
                value ^= value >>> 7;
                value ^= value << 17;
            }
            best = Math.min(best, THREADS.getCurrentThreadCpuTime() - before);
        }
        return value == 0 ? 1 : Math.max(1, best / (STEPS * 2.0));
    }

    private static boolean looksOn(StackTraceElement[] stack) {
        return Arrays.stream(stack)
                .map(StackTraceElement::getClassName)
                .anyMatch(name -> name.startsWith(SCREEN) || LOOKERS.contains(name));
    }

    /** The innermost line of Hearth that the thread is in. */
    private static Optional<StackTraceElement> ours(StackTraceElement[] stack) {
        return Arrays.stream(stack)
                .filter(frame -> frame.getClassName().startsWith("dev.hearth.")
                        && !frame.getClassName().startsWith("dev.hearth.ui.kit."))
                .findFirst();
    }

    @Override
    public void close() {
        watcher.interrupt();
    }
}
