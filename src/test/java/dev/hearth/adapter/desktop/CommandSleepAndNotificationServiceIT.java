// SPDX-License-Identifier: Apache-2.0
package dev.hearth.adapter.desktop;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearth.port.SleepAndNotificationService.SleepInhibition;
import dev.hearth.support.OperatingSystem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CommandSleepAndNotificationServiceIT {
    @TempDir
    Path folder;

    /** Returns the given commands in place of the system's. */
    private record FakeDesktopCommands(List<List<String>> awake, List<List<String>> announce)
            implements DesktopCommands {
        @Override
        public List<List<String>> inhibitSleepCommands(String reason, long pid) {
            return awake;
        }

        @Override
        public List<List<String>> notifyCommands(String title, String text) {
            return announce;
        }
    }

    private static CommandSleepAndNotificationService desktop(List<List<String>> awake, List<List<String>> announce) {
        return new CommandSleepAndNotificationService(new FakeDesktopCommands(awake, announce));
    }

    private ProcessHandle findInhibitorProcess() {
        return ProcessHandle.current()
                .children()
                .filter(child -> child.info().commandLine().orElse("").contains(folder.toString()))
                .findFirst()
                .orElseThrow();
    }

    @Test
    void skipsFailingCommandsAndStopsInhibitorOnClose() throws Exception {
        CommandSleepAndNotificationService desktop = desktop(
                List.of(
                        List.of("no-such-command"),
                        List.of("false"),
                        List.of("tail", "-f", "/dev/null", folder + "/none")),
                List.of());
        SleepInhibition awake = desktop.inhibitSleep("a run").orElseThrow();
        ProcessHandle inhibitor = findInhibitorProcess();
        assertTrue(inhibitor.isAlive());
        awake.close();
        inhibitor.onExit().get(10, TimeUnit.SECONDS);
        assertFalse(inhibitor.isAlive());
    }

    @Test
    void inhibitorExitsWhenStdinCloses() throws Exception {
        Path script = Files.writeString(folder.resolve("guard.sh"), "cat\necho over > " + folder.resolve("over"));
        Process process = new ProcessBuilder("sh", script.toString()).start();
        process.getOutputStream().close();
        assertTrue(
                process.waitFor(10, TimeUnit.SECONDS),
                "the inhibitor must not outlive a Hearth process that was killed");
        for (List<String> command : new DesktopCommands.Linux().inhibitSleepCommands("a run", 1)) {
            assertEquals("cat", command.getLast());
        }
    }

    @Test
    void linuxTriesCombinedGnomeAndSystemdInhibitorsBeforeSystemdAlone() {
        List<List<String>> commands = new DesktopCommands.Linux().inhibitSleepCommands("a run", 1);
        assertEquals("gnome-session-inhibit", commands.getFirst().getFirst());
        assertTrue(Collections.indexOfSubList(commands.getFirst(), commands.get(1)) > 0, commands.toString());
        assertEquals("systemd-inhibit", commands.get(1).getFirst());
    }

    @Test
    void doesNothingWhenNoCommandWorks() {
        CommandSleepAndNotificationService desktop =
                desktop(List.of(List.of("no-such-command")), List.of(List.of("no-such-command"), List.of("false")));
        assertTrue(desktop.inhibitSleep("a run").isEmpty());
        assertFalse(desktop.showNotification("home", "ready"));
    }

    @Test
    void notifiesWithFirstWorkingCommand() throws IOException {
        Path marker = folder.resolve("told");
        CommandSleepAndNotificationService desktop = desktop(
                List.of(),
                List.of(List.of("false"), List.of("touch", marker.toString()), List.of("touch", marker + "-twice")));
        assertTrue(desktop.showNotification("home", "ready"));
        assertTrue(Files.exists(marker));
        assertFalse(Files.exists(Path.of(marker + "-twice")));
    }

    @Test
    void endsOsascriptOptionsBeforeTitle() {
        List<String> command = DesktopCommands.forOs(OperatingSystem.MACOS)
                .notifyCommands("-e", "text")
                .getFirst();
        assertEquals(List.of("--", "-e", "text"), command.subList(command.size() - 3, command.size()));
    }

    @Test
    void passesUserTextAsArgumentsNotScript() {
        String name = "a\"; do shell script \"x";
        for (OperatingSystem os : List.of(OperatingSystem.LINUX, OperatingSystem.MACOS)) {
            for (List<String> command : DesktopCommands.forOs(os).notifyCommands(name, "text")) {
                assertEquals(
                        1,
                        command.stream()
                                .filter(argument -> argument.contains("do shell"))
                                .count());
                assertTrue(
                        command.contains(name) || command.contains("\"a\\\"; do shell script \\\"x\""),
                        command.toString());
            }
        }
        assertTrue(DesktopCommands.forOs(OperatingSystem.WINDOWS)
                .notifyCommands(name, "text")
                .isEmpty());
    }
}
