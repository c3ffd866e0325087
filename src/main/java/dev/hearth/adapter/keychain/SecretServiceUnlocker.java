// SPDX-License-Identifier: Apache-2.0
package dev.hearth.adapter.keychain;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.freedesktop.dbus.ObjectPath;
import org.freedesktop.dbus.connections.impl.DBusConnection;
import org.freedesktop.dbus.connections.impl.DBusConnectionBuilder;
import org.freedesktop.dbus.exceptions.DBusException;
import org.freedesktop.secret.Collection;
import org.freedesktop.secret.Prompt;
import org.freedesktop.secret.Service;
import org.freedesktop.secret.Static;
import org.freedesktop.secret.errors.NoSuchObject;

/**
 * Prompts the user once to unlock the Secret Service before java-keyring accesses it.
 *
 * <p>java-keyring would prompt three times, and from its second connection on it misses the reply and waits two minutes
 * each time.
 */
final class SecretServiceUnlocker {
    private static final String NO_PROMPT = "/";

    private SecretServiceUnlocker() {}

    /**
     * Unlocks the default collection if necessary.
     *
     * @return whether the keychain can be accessed; also true if there is no Secret Service, which java-keyring detects
     *     itself
     */
    static boolean ensureUnlocked(Duration timeout) throws InterruptedException {
        try (DBusConnection bus =
                DBusConnectionBuilder.forSessionBus().withShared(false).build()) {
            Service service = new Service(bus);
            ObjectPath path = new ObjectPath("", Static.ObjectPaths.DEFAULT_COLLECTION);
            Collection collection = new Collection(path, service);
            if (!collection.isLocked()) {
                return true;
            }
            ObjectPath prompt = service.unlock(List.of(path)).b;
            if (!prompt.getPath().equals(NO_PROMPT)) {
                CountDownLatch promptCompleted = new CountDownLatch(1);
                bus.addSigHandler(org.freedesktop.secret.interfaces.Prompt.Completed.class, signal -> {
                    if (signal.getPath().equals(prompt.getPath())) {
                        promptCompleted.countDown();
                    }
                });
                new Prompt(service).prompt(prompt);
                if (!promptCompleted.await(timeout.toMillis(), TimeUnit.MILLISECONDS)) {
                    new Prompt(service).dismiss();
                }
            }
            return !collection.isLocked();
        } catch (DBusException | NoSuchObject | IOException | RuntimeException e) {
            return true;
        }
    }
}
