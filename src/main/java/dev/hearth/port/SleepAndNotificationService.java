// SPDX-License-Identifier: Apache-2.0
package dev.hearth.port;

import java.util.Optional;

/**
 * Keeps the computer awake and shows desktop notifications while a long operation runs unattended. Calls may take a
 * second, and do nothing if the desktop environment lacks the feature.
 */
public interface SleepAndNotificationService {
    /**
     * Prevents the computer from sleeping until the result is closed or this process exits for any reason.
     *
     * @param reason shown by desktops that list sleep inhibitors
     * @return empty if sleep cannot be inhibited
     */
    Optional<SleepInhibition> inhibitSleep(String reason);

    /**
     * Shows a desktop notification.
     *
     * @return whether it was shown
     */
    boolean showNotification(String title, String text);

    /** An active sleep inhibition, which ends when it is closed. */
    interface SleepInhibition extends AutoCloseable {
        @Override
        void close();
    }

    /** Returns an implementation for systems without a desktop environment. */
    static SleepAndNotificationService none() {
        return new SleepAndNotificationService() {
            @Override
            public Optional<SleepInhibition> inhibitSleep(String reason) {
                return Optional.empty();
            }

            @Override
            public boolean showNotification(String title, String text) {
                return false;
            }
        };
    }
}
