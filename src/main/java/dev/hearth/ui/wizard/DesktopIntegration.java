// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.wizard;

import dev.hearth.port.SleepAndNotificationService.SleepInhibition;
import java.nio.file.Path;
import java.util.Optional;

/** The desktop services that pages use, such as the browser and file choosers, which a headless toolkit lacks. */
public interface DesktopIntegration {
    /** Opens a URL in the user's browser. */
    void browse(String url);

    /** Opens a folder in the file manager. */
    void openFolder(Path folder);

    /**
     * Prevents the computer from sleeping, or returns empty if that is unsupported. Call in the background, because it
     * may take a second.
     */
    Optional<SleepInhibition> inhibitSleep(String reason);

    /** Notifies a user who is working in another window. Call in the background. */
    void notifyUser(String title, String text);

    /** Asks for an existing file. */
    Optional<Path> chooseFile(String title);

    /**
     * Asks for a plan file.
     *
     * @param filterName the name of the file type in the chooser
     */
    Optional<Path> choosePlanFile(String title, String filterName);

    /** Asks for an SSH key file, starting in the hidden SSH folder. */
    Optional<Path> chooseKeyFile(String title);

    Optional<Path> chooseFolder(String title);

    /** Asks where to save a file. The chooser confirms overwriting an existing one. */
    Optional<Path> chooseSaveFile(String title, String name);
}
