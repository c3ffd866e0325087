// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.window;

import dev.hearth.application.Adapters;
import dev.hearth.domain.problem.Problem;
import dev.hearth.port.PreferencesStore;
import dev.hearth.port.SleepAndNotificationService;
import java.util.function.Consumer;

/**
 * Creates the adapters (the implementations of the ports) for the real homelab and for Practice mode. The methods are
 * fast and are called once for each instance.
 */
public interface AdaptersFactory {
    Adapters real();

    Adapters practice();

    PreferencesStore preferences();

    /** Returns the desktop services for unattended runs, such as sleep inhibition and notifications. */
    default SleepAndNotificationService desktop() {
        return SleepAndNotificationService.none();
    }

    /** Registers a listener for internal errors, which is called on the thread where the error occurred. */
    default void onFault(Consumer<Problem> listener) {}
}
