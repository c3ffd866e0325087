// SPDX-License-Identifier: Apache-2.0
package dev.hearth.adapter.keychain;

import com.github.javakeyring.BackendNotSupportedException;
import com.github.javakeyring.Keyring;
import com.github.javakeyring.PasswordAccessException;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.domain.problem.ProblemException;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * The keychain that java-keyring finds. A connection each time: it is asked once in a while, and a session may end
 * meanwhile.
 */
final class SystemVault implements Vault {
    private static final String SERVICE = "Hearth";
    /** The user may have to find a password first. */
    private static final Duration PATIENCE = Duration.ofSeconds(90);

    @FunctionalInterface
    private interface Use<T> {
        T of(Keyring keyring) throws PasswordAccessException;
    }

    @Override
    public String get(String account) throws ProblemException, InterruptedException {
        return ask(keyring -> keyring.getPassword(SERVICE, account));
    }

    @Override
    public void set(String account, String content) throws ProblemException, InterruptedException {
        // What was refused is not always told: only what can be read again is kept.
        String kept = ask(keyring -> {
            keyring.setPassword(SERVICE, account, content);
            return keyring.getPassword(SERVICE, account);
        });
        if (!kept.equals(content)) {
            throw silent("another content").asException();
        }
    }

    @Override
    public void delete(String account) throws ProblemException, InterruptedException {
        ask(keyring -> {
            keyring.deletePassword(SERVICE, account);
            return "";
        });
    }

    @SuppressWarnings("try") // the library's close is declared to throw anything
    private static String ask(Use<String> use) throws ProblemException, InterruptedException {
        if (!Unlocking.done(PATIENCE)) {
            throw silent("locked").asException();
        }
        FutureTask<String> task = new FutureTask<>(() -> {
            try (Keyring keyring = Keyring.create()) {
                return use.of(keyring);
            }
        });
        Thread.ofPlatform().daemon().name("keychain").start(task);
        try {
            return task.get(PATIENCE.toSeconds(), TimeUnit.SECONDS);
        } catch (ExecutionException e) {
            // Never as a cause: nobody knows what a library puts into its messages.
            String kind = String.valueOf(e.getCause()).split(":", 2)[0];
            throw (e.getCause() instanceof BackendNotSupportedException
                            ? Problem.warning(ProblemCode.KEYCHAIN_MISSING, Map.of())
                                    .detail(kind)
                            : silent(kind))
                    .asException();
        } catch (TimeoutException e) {
            throw silent("no answer in " + PATIENCE.toSeconds() + " s").asException();
        } finally {
            task.cancel(true);
        }
    }

    private static Problem silent(String detail) {
        return Problem.warning(ProblemCode.KEYCHAIN_SILENT, Map.of()).detail(detail);
    }
}
