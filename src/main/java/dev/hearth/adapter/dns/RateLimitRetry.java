// SPDX-License-Identifier: Apache-2.0
package dev.hearth.adapter.dns;

import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.domain.problem.ProblemException;
import java.time.Duration;

/** Retries a rate-limited request after the delay that the provider asks for. Fails instead if the delay is long. */
record RateLimitRetry(Sleeper sleeper) {
    private static final int MAX_ATTEMPTS = 5;
    private static final Duration MAX_DELAY = Duration.ofSeconds(20);

    /** Waits between attempts. */
    @FunctionalInterface
    interface Sleeper {
        void sleep(Duration time) throws InterruptedException;
    }

    @FunctionalInterface
    interface Call<T> {
        T run() throws ProblemException, InterruptedException;
    }

    static RateLimitRetry withRealSleep() {
        return new RateLimitRetry(Thread::sleep);
    }

    <T> T execute(Call<T> call) throws ProblemException, InterruptedException {
        for (int attempts = 1; ; attempts++) {
            try {
                return call.run();
            } catch (ProblemException e) {
                if (e.problem().code() != ProblemCode.DNS_THROTTLED || attempts == MAX_ATTEMPTS) {
                    throw e;
                }
                Duration delay =
                        Duration.ofSeconds(Long.parseLong(e.problem().args().getOrDefault("seconds", "1")));
                if (delay.compareTo(MAX_DELAY) > 0) {
                    throw e;
                }
                sleeper.sleep(delay);
            }
        }
    }
}
