// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.testing;

import dev.hearth.port.SleepAndNotificationService.SleepInhibition;
import dev.hearth.ui.wizard.DesktopIntegration;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Records what was opened, and returns the same path from every file chooser. */
public final class FakeDesktopIntegration implements DesktopIntegration {
    public final List<String> browsed = new ArrayList<>();
    public final List<String> events = new ArrayList<>();
    public Optional<Path> chosenPath = Optional.empty();

    @Override
    public void browse(String url) {
        browsed.add(url);
    }

    @Override
    public void openFolder(Path folder) {
        browsed.add(folder.toString());
    }

    @Override
    public Optional<SleepInhibition> inhibitSleep(String reason) {
        events.add("awake: " + reason);
        return Optional.of(() -> events.add("may sleep"));
    }

    @Override
    public void notifyUser(String title, String text) {
        events.add(title + ": " + text);
    }

    @Override
    public Optional<Path> chooseFile(String title) {
        return chosenPath;
    }

    @Override
    public Optional<Path> choosePlanFile(String title, String kind) {
        return chosenPath;
    }

    @Override
    public Optional<Path> chooseKeyFile(String title) {
        return chosenPath;
    }

    @Override
    public Optional<Path> chooseFolder(String title) {
        return chosenPath;
    }

    @Override
    public Optional<Path> chooseSaveFile(String title, String name) {
        return chosenPath.map(folder -> folder.resolve(name));
    }
}
