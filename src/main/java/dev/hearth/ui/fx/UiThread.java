// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.fx;

import java.util.concurrent.Executor;
import java.util.function.Consumer;
import javafx.application.ColorScheme;
import javafx.application.Platform;

/** The only class that uses {@link Platform}. All switches to the FX thread go through it. */
public final class UiThread {
    private UiThread() {}

    /** Returns an executor that runs tasks immediately on the FX thread, and queues them from any other thread. */
    public static Executor executor() {
        return task -> {
            if (Platform.isFxApplicationThread()) {
                task.run();
            } else {
                Platform.runLater(task);
            }
        };
    }

    /** Runs a task after all tasks already queued for the FX thread. */
    public static void runLater(Runnable task) {
        Platform.runLater(task);
    }

    /** Shuts down the toolkit and closes all windows. */
    public static void exit() {
        Platform.exit();
    }

    /** Returns whether the operating system uses a dark colour scheme. */
    public static boolean isSystemDark() {
        return Platform.getPreferences().getColorScheme() == ColorScheme.DARK;
    }

    /** Adds a listener for changes of the system colour scheme. It stays registered for the lifetime of the toolkit. */
    public static void onSystemDarkChanged(Consumer<Boolean> listener) {
        Platform.getPreferences()
                .colorSchemeProperty()
                .addListener((observable, oldValue, newValue) -> listener.accept(newValue == ColorScheme.DARK));
    }
}
