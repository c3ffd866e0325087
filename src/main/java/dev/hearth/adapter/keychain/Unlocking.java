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
 * Has the user unlock a locked Secret Service, once, before java-keyring is let at it: that one would ask three times,
 * and from its second connection on hears no answer and waits for two minutes each time.
 */
final class Unlocking {
    private static final String NO_PROMPT = "/";

    private Unlocking() {}

    /** @return whether it may be asked; also when there is no such service, which java-keyring finds out by itself */
    static boolean done(Duration patience) throws InterruptedException {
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
                CountDownLatch answered = new CountDownLatch(1);
                bus.addSigHandler(org.freedesktop.secret.interfaces.Prompt.Completed.class, signal -> {
                    if (signal.getPath().equals(prompt.getPath())) {
                        answered.countDown();
                    }
                });
                new Prompt(service).prompt(prompt);
                if (!answered.await(patience.toMillis(), TimeUnit.MILLISECONDS)) {
                    new Prompt(service).dismiss();
                }
            }
            return !collection.isLocked();
        } catch (DBusException | NoSuchObject | IOException | RuntimeException e) {
            return true;
        }
    }
}
