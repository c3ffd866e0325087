// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.window;

import dev.hearth.application.Adapters;
import dev.hearth.domain.problem.Problem;
import dev.hearth.port.DesktopSession;
import dev.hearth.port.PreferencesStore;
import java.util.function.Consumer;

/**
 * Creates the adapters for the real homelab and for Practice mode. The methods are fast and are called once for each
 * instance.
 */
public interface AdaptersFactory {
    Adapters real();

    Adapters practice();

    PreferencesStore preferences();

    /** Returns the desktop services for unattended runs, such as sleep inhibition and notifications. */
    default DesktopSession desktop() {
        return DesktopSession.none();
    }

    /** Registers a listener for internal errors, which is called on the thread where the error occurred. */
    default void onFault(Consumer<Problem> listener) {}
}
