// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.testing;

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
 * Reports what blocks the FX thread for too long. It counts the thread's CPU time and the time that it waits inside
 * Hearth's code, but not the time in which a busy machine does not schedule it.
 */
public final class FxWatchdog implements AutoCloseable {
    private static final long SAMPLE_MILLIS = 1;
    /** The longest stall that a user does not notice. */
    public static final long MAX_STALL_MILLIS = 100;

    private static final long TOUR_CPU_LIMIT_MILLIS = 1500;
    private static final long TOUR_WAIT_LIMIT_MILLIS = 300;
    private static final int CALIBRATION_ITERATIONS = 20_000_000;
    private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();
    /** Test tools whose time is not counted: screenshots and scene walks. The headless screen is excluded as well. */
    private static final List<String> TEST_TOOL_CLASSES = Stream.of(
                    Screenshots.class,
                    AccessibilityCheck.class,
                    ClippingCheck.class,
                    HardcodedTextCheck.class,
                    WizardTour.class)
            .map(Class::getName)
            .toList();

    private static final String HEADLESS_WINDOW_CLASS = "com.sun.glass.ui.headless.HeadlessWindow";

    private final long cpuLimitMillis;
    private final long waitLimitMillis;
    private final Thread fxThread = Fx.get(Thread::currentThread);
    private final Map<String, String> stalls = Collections.synchronizedMap(new LinkedHashMap<>());
    private final AtomicLong longest = new AtomicLong();
    private final Map<String, Long> longestByStep = Collections.synchronizedMap(new LinkedHashMap<>());
    private final Thread watcher = Thread.ofPlatform().daemon().name("watchdog").unstarted(this::watch);
    private final AtomicLong measuredEvents = new AtomicLong();
    private volatile String step = "";

    /**
     * Starts the watchdog.
     *
     * @param cpuLimitMillis the CPU time that one event may take, in milliseconds on a typical desktop
     * @param waitLimitMillis the time that one event may spend waiting, in milliseconds
     */
    public FxWatchdog(long cpuLimitMillis, long waitLimitMillis) {
        this.cpuLimitMillis = cpuLimitMillis;
        this.waitLimitMillis = waitLimitMillis;
        watcher.start();
    }

    /**
     * Returns a lenient watchdog for a tour that runs only once on a shared machine, where a thread that holds a
     * toolkit lock can be delayed. {@link #MAX_STALL_MILLIS} is for tours that can be repeated.
     */
    public static FxWatchdog forTour() {
        return new FxWatchdog(TOUR_CPU_LIMIT_MILLIS, TOUR_WAIT_LIMIT_MILLIS);
    }

    /** Names the step that subsequent events belong to. */
    public void startStep(String name) {
        step = name;
    }

    /** Returns the duration and location of stalls, by step. */
    public Map<String, String> stalls() {
        return new LinkedHashMap<>(stalls);
    }

    /** Waits until everything that the FX thread has done so far is measured. */
    public void catchUp() {
        long before = measuredEvents.get();
        Fx.await("the watchdog has caught up", () -> measuredEvents.get() > before + 1);
    }

    /** Returns the duration of the longest event. */
    public long longestMillis() {
        return longest.get();
    }

    /** Returns the longest event of each step, in milliseconds. */
    public Map<String, Long> longestByStep() {
        return new LinkedHashMap<>(longestByStep);
    }

    private void watch() {
        try {
            while (true) {
                measureEvent();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Measures the time until the FX thread picks up a new task. */
    private void measureEvent() throws InterruptedException {
        AtomicBoolean reached = new AtomicBoolean();
        long before = THREADS.getThreadCpuTime(fxThread.threadId());
        long cpuNanos = 0;
        long waitedMillis = 0;
        String lastFrame = "";
        UiThread.runLater(() -> reached.set(true));
        while (!reached.get()) {
            Thread.sleep(SAMPLE_MILLIS);
            StackTraceElement[] stack = fxThread.getStackTrace();
            long now = THREADS.getThreadCpuTime(fxThread.threadId());
            boolean inTestTool = isInTestTool(stack);
            cpuNanos += inTestTool ? 0 : now - before;
            before = now;
            Optional<StackTraceElement> hearthFrame = innermostHearthFrame(stack);
            if (hearthFrame.isPresent() && !inTestTool && !reached.get()) {
                lastFrame = hearthFrame.get().toString();
                waitedMillis += fxThread.getState() == Thread.State.RUNNABLE ? 0 : SAMPLE_MILLIS;
            }
        }
        long millis = cpuNanos / 1_000_000;
        longest.accumulateAndGet(millis + waitedMillis, Math::max);
        longestByStep.merge(step, millis + waitedMillis, Math::max);
        if (waitedMillis > waitLimitMillis || millis > cpuLimitMillis && millis > cpuLimitMillis * slowdownFactor()) {
            stalls.put(step, "%d ms at work, %d ms waiting, last in %s".formatted(millis, waitedMillis, lastFrame));
        }
        measuredEvents.incrementAndGet();
    }

    /**
     * Returns how many times slower plain computation currently is than on a typical desktop (6 cycles per iteration at
     * 3 GHz). Other virtual machines may share the processor.
     */
    public static double slowdownFactor() {
        long best = Long.MAX_VALUE;
        long value = 1;
        for (int round = 0; round < 3; round++) {
            long before = THREADS.getCurrentThreadCpuTime();
            for (int i = 0; i < CALIBRATION_ITERATIONS; i++) {
                value ^= value << 13;
                value ^= value >>> 7;
                value ^= value << 17;
            }
            best = Math.min(best, THREADS.getCurrentThreadCpuTime() - before);
        }
        return value == 0 ? 1 : Math.max(1, best / (CALIBRATION_ITERATIONS * 2.0));
    }

    private static boolean isInTestTool(StackTraceElement[] stack) {
        return Arrays.stream(stack)
                .map(StackTraceElement::getClassName)
                .anyMatch(name -> name.startsWith(HEADLESS_WINDOW_CLASS) || TEST_TOOL_CLASSES.contains(name));
    }

    /** Returns the innermost stack frame in Hearth's code. */
    private static Optional<StackTraceElement> innermostHearthFrame(StackTraceElement[] stack) {
        return Arrays.stream(stack)
                .filter(frame -> frame.getClassName().startsWith("dev.hearth.")
                        && !frame.getClassName().startsWith("dev.hearth.ui.testing."))
                .findFirst();
    }

    @Override
    public void close() {
        watcher.interrupt();
    }
}
