// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.window;

import dev.hearth.port.SleepAndNotificationService;
import dev.hearth.port.SleepAndNotificationService.SleepInhibition;
import dev.hearth.support.OperatingSystem;
import dev.hearth.ui.fx.UiThread;
import dev.hearth.ui.wizard.DesktopIntegration;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import javafx.application.HostServices;
import javafx.stage.DirectoryChooser;
import javafx.stage.FileChooser;
import javafx.stage.Stage;

/** The integration with the desktop environment that the window runs in. */
record NativeDesktopIntegration(HostServices services, Stage owner, SleepAndNotificationService session)
        implements DesktopIntegration {
    @Override
    public void browse(String url) {
        services.showDocument(url);
    }

    @Override
    public void openFolder(Path folder) {
        if (OperatingSystem.current() != OperatingSystem.WINDOWS || !openInExplorer(folder)) {
            services.showDocument(folder.toUri().toString());
        }
    }

    /** Windows opens a file URL in the web browser, so Explorer has to be started directly. */
    private static boolean openInExplorer(Path folder) {
        try {
            // Explorer splits an unquoted argument at commas. A Windows path cannot contain quotes.
            new ProcessBuilder(OperatingSystem.windowsProgram("explorer.exe"), "\"" + folder.toAbsolutePath() + "\"")
                    .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                    .redirectError(ProcessBuilder.Redirect.DISCARD)
                    .start();
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    @Override
    public Optional<SleepInhibition> inhibitSleep(String reason) {
        return session.inhibitSleep(reason);
    }

    @Override
    public void notifyUser(String title, String text) {
        if (!owner.isFocused() && !session.showNotification(title, text)) {
            UiThread.runLater(owner::toFront);
        }
    }

    @Override
    public Optional<Path> chooseFile(String title) {
        return Optional.ofNullable(fileChooser(title).showOpenDialog(owner)).map(File::toPath);
    }

    @Override
    public Optional<Path> choosePlanFile(String title, String filterName) {
        FileChooser chooser = fileChooser(title);
        chooser.getExtensionFilters().add(new FileChooser.ExtensionFilter(filterName, "*.yaml", "*.yml"));
        return Optional.ofNullable(chooser.showOpenDialog(owner)).map(File::toPath);
    }

    @Override
    public Optional<Path> chooseKeyFile(String title) {
        FileChooser chooser = fileChooser(title);
        Optional.of(new File(System.getProperty("user.home"), ".ssh"))
                .filter(File::isDirectory)
                .ifPresent(chooser::setInitialDirectory);
        return Optional.ofNullable(chooser.showOpenDialog(owner)).map(File::toPath);
    }

    @Override
    public Optional<Path> chooseFolder(String title) {
        DirectoryChooser chooser = new DirectoryChooser();
        chooser.setTitle(title);
        return Optional.ofNullable(chooser.showDialog(owner)).map(File::toPath);
    }

    @Override
    public Optional<Path> chooseSaveFile(String title, String name) {
        FileChooser chooser = fileChooser(title);
        chooser.setInitialFileName(name);
        return Optional.ofNullable(chooser.showSaveDialog(owner)).map(File::toPath);
    }

    private static FileChooser fileChooser(String title) {
        FileChooser chooser = new FileChooser();
        chooser.setTitle(title);
        return chooser;
    }
}
