// SPDX-License-Identifier: Apache-2.0
package dev.hearth.support;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.domain.problem.ProblemException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class ParallelTest {
    private static final List<Integer> MANY =
            IntStream.range(0, 5 * Parallel.MAX_CONCURRENCY).boxed().toList();

    private static ProblemException rejected(int number) {
        return Problem.blocking(ProblemCode.API_REJECTED, Map.of("address", "x", "object", String.valueOf(number)))
                .asException();
    }

    @Test
    void mapAllAtOnceExceedsDefaultLimit() throws Exception {
        CyclicBarrier allRunning = new CyclicBarrier(MANY.size());
        assertEquals(MANY, Parallel.mapAllAtOnce(MANY, each -> {
            allRunning.await(1, TimeUnit.MINUTES);
            return each;
        }));
    }

    @Test
    void returnsResultsInInputOrder() throws Exception {
        List<Integer> two = List.of(1, 2);
        CountDownLatch secondEnded = new CountDownLatch(1);
        assertEquals(List.of("1!", "2!"), Parallel.map(two, each -> {
            if (each == 1) {
                secondEnded.await();
            } else {
                secondEnded.countDown();
            }
            return each + "!";
        }));
        assertEquals(MANY, Parallel.map(MANY, each -> each));
        assertEquals(List.of(), Parallel.map(List.<Integer>of(), ParallelTest::reject));
    }

    private static Integer reject(Integer each) throws ProblemException {
        throw rejected(each);
    }

    /** The barrier opens only at full concurrency. Fewer calls would block forever, and more would be counted. */
    @Test
    void runsExactlyMaxConcurrentCalls() throws Exception {
        CyclicBarrier barrier = new CyclicBarrier(Parallel.MAX_CONCURRENCY);
        AtomicInteger running = new AtomicInteger();
        AtomicInteger peak = new AtomicInteger();
        Parallel.map(MANY, each -> {
            peak.accumulateAndGet(running.incrementAndGet(), Math::max);
            try {
                return barrier.await();
            } catch (java.util.concurrent.BrokenBarrierException e) {
                throw new IllegalStateException(e);
            } finally {
                running.decrementAndGet();
            }
        });
        assertTrue(peak.get() == Parallel.MAX_CONCURRENCY, peak + " at a time");
    }

    @Test
    void throwsFirstFailureInInputOrder() {
        CountDownLatch laterFailed = new CountDownLatch(1);
        ProblemException thrown = assertThrows(
                ProblemException.class,
                () -> Parallel.map(MANY, each -> {
                    if (each == 2) {
                        laterFailed.await();
                    }
                    if (each == 3) {
                        laterFailed.countDown();
                    }
                    if (each >= 2) {
                        throw rejected(each);
                    }
                    return each;
                }));
        assertEquals("2", thrown.problem().args().get("object"));
    }

    @Test
    void failureCancelsPendingAndRunningCalls() {
        Set<Integer> started = ConcurrentHashMap.newKeySet();
        Set<Integer> stopped = ConcurrentHashMap.newKeySet();
        CountDownLatch others = new CountDownLatch(Parallel.MAX_CONCURRENCY - 1);
        assertThrows(
                ProblemException.class,
                () -> Parallel.map(MANY, each -> {
                    started.add(each);
                    if (each == 0) {
                        others.await();
                        throw rejected(each);
                    }
                    others.countDown();
                    try {
                        new CountDownLatch(1).await();
                    } catch (InterruptedException e) {
                        stopped.add(each);
                        throw e;
                    }
                    return each;
                }));
        started.remove(0);
        assertEquals(started, stopped);
        // The failed call's thread may have taken one more item before it was cancelled.
        assertTrue(
                started.containsAll(MANY.subList(1, Parallel.MAX_CONCURRENCY))
                        && started.size() <= Parallel.MAX_CONCURRENCY,
                started.toString());
    }

    @Test
    void interruptStopsCallsAndWaitsForThem() throws Exception {
        CountDownLatch allStarted = new CountDownLatch(Parallel.MAX_CONCURRENCY);
        AtomicInteger ended = new AtomicInteger();
        AtomicReference<Throwable> thrown = new AtomicReference<>();
        AtomicInteger endedBefore = new AtomicInteger();
        Thread caller = Thread.ofVirtual().start(() -> {
            try {
                Parallel.map(MANY, each -> {
                    try {
                        allStarted.countDown();
                        new CountDownLatch(1).await();
                        return each;
                    } finally {
                        ended.incrementAndGet();
                    }
                });
            } catch (InterruptedException e) {
                thrown.set(e);
                endedBefore.set(ended.get());
            }
        });
        allStarted.await();
        caller.interrupt();
        caller.join();
        assertTrue(thrown.get() instanceof InterruptedException, String.valueOf(thrown.get()));
        assertEquals(Parallel.MAX_CONCURRENCY, endedBefore.get(), "none is left behind, and no other was begun");
    }

    @Test
    void firstResultCancelsOtherCalls() throws Exception {
        CountDownLatch listening = new CountDownLatch(1);
        AtomicInteger stopped = new AtomicInteger();
        assertEquals(Optional.of("2 hears it"), Parallel.findFirst(List.of(1, 2), each -> {
            if (each == 2) {
                listening.await();
                return Optional.of("2 hears it");
            }
            try {
                listening.countDown();
                new CountDownLatch(1).await();
                return Optional.empty();
            } catch (InterruptedException e) {
                stopped.incrementAndGet();
                throw e;
            }
        }));
        assertEquals(1, stopped.get());
        assertEquals(Optional.empty(), Parallel.findFirst(MANY, each -> Optional.empty()));
        assertEquals(
                "3",
                assertThrows(
                                ProblemException.class,
                                () -> Parallel.findFirst(List.of(3), each -> {
                                    throw rejected(each);
                                }))
                        .problem()
                        .args()
                        .get("object"));
    }

    @Test
    void rethrowsRuntimeExceptionUnchanged() throws Exception {
        IllegalStateException fault = new IllegalStateException("broken");
        assertSame(
                fault,
                assertThrows(
                        IllegalStateException.class,
                        () -> Parallel.map(List.of(1), each -> {
                            throw fault;
                        })));
        List<Thread> threads = Collections.synchronizedList(new java.util.ArrayList<>());
        assertThrows(
                IllegalStateException.class,
                () -> Parallel.map(MANY, each -> {
                    threads.add(Thread.currentThread());
                    throw fault;
                }));
        for (Thread thread : threads) {
            assertTrue(thread.join(Duration.ofSeconds(10)), "none is left behind");
        }
    }
}
