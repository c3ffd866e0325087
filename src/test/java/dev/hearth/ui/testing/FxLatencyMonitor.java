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

/**
 * Measures how long the FX thread is blocked, for benchmarks. It counts the thread's CPU time and the time that it
 * waits inside Hearth's code, but not the time in which a busy machine does not schedule it.
 */
public final class FxLatencyMonitor implements AutoCloseable {
    private static final long SAMPLE_MILLIS = 1;
    private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();
    /** Classes whose time is not counted: the headless screen, and page preloading, which normally runs when idle. */
    private static final List<String> EXCLUDED_CLASSES =
            List.of("com.sun.glass.ui.headless.HeadlessWindow", WizardTour.class.getName());

    private final Thread fxThread = Fx.get(Thread::currentThread);
    private final Map<String, Stall> longestByStep = Collections.synchronizedMap(new LinkedHashMap<>());
    private final Thread sampler =
            Thread.ofPlatform().daemon().name("fx-latency").unstarted(this::sample);
    private final AtomicLong measurements = new AtomicLong();
    private volatile String step = "start";

    /**
     * A period in which the FX thread accepted no new task.
     *
     * @param lastFrame the last stack frame seen in Hearth's code, or an empty string
     */
    public record Stall(long cpuMillis, long waitMillis, String lastFrame) {
        long totalMillis() {
            return cpuMillis + waitMillis;
        }
    }

    public FxLatencyMonitor() {
        sampler.start();
    }

    /** Names the benchmark step that subsequent stalls are attributed to. */
    public void startStep(String name) {
        step = name;
    }

    /** Returns the longest stall of each step, including everything that the FX thread has done so far. */
    public Map<String, Stall> longestByStep() {
        long before = measurements.get();
        Fx.await("the latency monitor has caught up", () -> measurements.get() > before + 1);
        synchronized (longestByStep) {
            return new LinkedHashMap<>(longestByStep);
        }
    }

    private void sample() {
        try {
            while (true) {
                Stall stall = measureNextStall();
                longestByStep.merge(step, stall, (a, b) -> a.totalMillis() >= b.totalMillis() ? a : b);
                measurements.incrementAndGet();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Measures the time until the FX thread picks up a new task. */
    private Stall measureNextStall() throws InterruptedException {
        AtomicBoolean reached = new AtomicBoolean();
        long before = THREADS.getThreadCpuTime(fxThread.threadId());
        long cpuNanos = 0;
        long waitMillis = 0;
        String lastFrame = "";
        UiThread.runLater(() -> reached.set(true));
        while (!reached.get()) {
            Thread.sleep(SAMPLE_MILLIS);
            StackTraceElement[] stack = fxThread.getStackTrace();
            long now = THREADS.getThreadCpuTime(fxThread.threadId());
            boolean excluded = isExcluded(stack);
            cpuNanos += excluded ? 0 : now - before;
            before = now;
            Optional<StackTraceElement> hearthFrame = innermostHearthFrame(stack);
            if (hearthFrame.isPresent() && !excluded && !reached.get()) {
                lastFrame = hearthFrame.get().toString();
                waitMillis += fxThread.getState() == Thread.State.RUNNABLE ? 0 : SAMPLE_MILLIS;
            }
        }
        return new Stall(cpuNanos / 1_000_000, waitMillis, lastFrame);
    }

    private static boolean isExcluded(StackTraceElement[] stack) {
        return Arrays.stream(stack)
                .anyMatch(frame -> EXCLUDED_CLASSES.stream().anyMatch(frame.getClassName()::startsWith));
    }

    private static Optional<StackTraceElement> innermostHearthFrame(StackTraceElement[] stack) {
        return Arrays.stream(stack)
                .filter(frame -> frame.getClassName().startsWith("dev.hearth.")
                        && !frame.getClassName().startsWith("dev.hearth.ui.testing."))
                .findFirst();
    }

    @Override
    public void close() {
        sampler.interrupt();
    }
}
