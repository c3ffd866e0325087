// SPDX-License-Identifier: Apache-2.0
package dev.hearth.adapter.ssh;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearth.domain.secret.Secret;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class SudoLockoutGuardIT {
    private static final Secret FIRST_PASSWORD = Secret.of("one");
    private static final Secret SECOND_PASSWORD = Secret.of("two");
    private boolean interactive = true;
    private final AtomicLong now = new AtomicLong();
    private final SudoLockoutGuard guard = new SudoLockoutGuard(now::get, () -> interactive);

    @Test
    void remembersRejectedPasswordForThirtySeconds() throws Exception {
        guard.beginAttempt(FIRST_PASSWORD).markRejected();
        assertTrue(guard.wasRejected(FIRST_PASSWORD));
        assertFalse(guard.wasRejected(SECOND_PASSWORD));
        now.addAndGet(Duration.ofSeconds(29).toNanos());
        assertTrue(guard.wasRejected(FIRST_PASSWORD));
        now.addAndGet(Duration.ofSeconds(1).toNanos());
        assertFalse(guard.wasRejected(FIRST_PASSWORD));
        interactive = false;
        assertTrue(guard.wasRejected(FIRST_PASSWORD), "a rejection must not expire in non-interactive mode");
        assertFalse(guard.wasRejected(SECOND_PASSWORD));
        guard.beginAttempt(FIRST_PASSWORD).markAccepted();
        assertFalse(guard.wasRejected(FIRST_PASSWORD), "a successful attempt must clear the rejection");
    }

    @Test
    void serializesAttemptsUntilPasswordIsAccepted() throws Exception {
        SudoLockoutGuard.Attempt first = guard.beginAttempt(FIRST_PASSWORD);
        CompletableFuture<SudoLockoutGuard.Attempt> second = beginAttemptInBackground(FIRST_PASSWORD);
        assertFalse(second.isDone());
        first.markAccepted();
        second.get(5, TimeUnit.SECONDS);
        // Attempts can now run concurrently, and no permit is released twice.
        beginAttemptInBackground(FIRST_PASSWORD).get(5, TimeUnit.SECONDS).close();
        first.close();
        SudoLockoutGuard.Attempt other = guard.beginAttempt(SECOND_PASSWORD);
        assertEquals(false, beginAttemptInBackground(SECOND_PASSWORD).isDone());
        other.close();
    }

    @SuppressWarnings("ThreadPriorityCheck") // Yields while polling the state of another thread.
    private CompletableFuture<SudoLockoutGuard.Attempt> beginAttemptInBackground(Secret password) {
        CompletableFuture<SudoLockoutGuard.Attempt> attempt = new CompletableFuture<>();
        Thread thread = Thread.ofVirtual().start(() -> {
            try {
                attempt.complete(guard.beginAttempt(password));
            } catch (InterruptedException e) {
                attempt.completeExceptionally(e);
            }
        });
        while (!attempt.isDone() && thread.getState() != Thread.State.WAITING) {
            Thread.yield();
        }
        return attempt;
    }
}
