// SPDX-License-Identifier: Apache-2.0
package dev.hearth.adapter.desktop;

import dev.hearth.support.OperatingSystem;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;

/**
 * The desktop commands of one operating system, in order of preference. User-supplied text is always a separate
 * argument, never part of a script.
 */
interface DesktopCommands {
    /**
     * Returns commands that inhibit sleep while they run. Each exits when its standard input is closed or when Hearth
     * exits.
     */
    List<List<String>> inhibitSleepCommands(String reason, long pid);

    /** Returns commands that show a notification and exit. */
    List<List<String>> notifyCommands(String title, String text);

    static DesktopCommands forOs(OperatingSystem os) {
        return switch (os) {
            case LINUX -> new Linux();
            case MACOS -> new Mac();
            case WINDOWS -> new Windows();
        };
    }

    /**
     * Uses systemd-inhibit(1), gnome-session-inhibit(1), notify-send(1), and the Desktop Notifications Specification
     * 1.2 through gdbus(1).
     */
    record Linux() implements DesktopCommands {
        /**
         * Prefers a command that takes both the GNOME and the systemd inhibitor lock. GNOME's power daemon checks only
         * the GNOME lock, while every other program that suspends the system checks the systemd lock.
         */
        @Override
        public List<List<String>> inhibitSleepCommands(String reason, long pid) {
            return List.of(
                    List.of(
                            "gnome-session-inhibit",
                            "--inhibit",
                            "idle:suspend",
                            "--reason",
                            reason,
                            "systemd-inhibit",
                            "--what=idle:sleep",
                            "--who=Hearth",
                            "--why=" + reason,
                            "cat"),
                    List.of("systemd-inhibit", "--what=idle:sleep", "--who=Hearth", "--why=" + reason, "cat"),
                    List.of("gnome-session-inhibit", "--inhibit", "idle:suspend", "--reason", reason, "cat"));
        }

        @Override
        public List<List<String>> notifyCommands(String title, String text) {
            return List.of(
                    List.of("notify-send", "--app-name=Hearth", "--", title, text),
                    List.of(
                            "gdbus",
                            "call",
                            "--session",
                            "--dest",
                            "org.freedesktop.Notifications",
                            "--object-path",
                            "/org/freedesktop/Notifications",
                            "--method",
                            "org.freedesktop.Notifications.Notify",
                            "Hearth",
                            "0",
                            "",
                            toGVariantString(title),
                            toGVariantString(text),
                            "[]",
                            "{}",
                            "-1"));
        }

        /** Quotes a string in GVariant text format. */
        private static String toGVariantString(String text) {
            return "\"" + text.replace("\\", "\\\\").replace("\"", "\\\"").replace("\n", "\\n") + "\"";
        }
    }

    /** Uses caffeinate(8) and osascript(1). */
    record Mac() implements DesktopCommands {
        @Override
        public List<List<String>> inhibitSleepCommands(String reason, long pid) {
            return List.of(List.of("caffeinate", "-i", "-w", String.valueOf(pid)));
        }

        @Override
        public List<List<String>> notifyCommands(String title, String text) {
            return List.of(List.of(
                    "osascript",
                    "-e",
                    "on run argv",
                    "-e",
                    "display notification (item 2 of argv) with title (item 1 of argv)",
                    "-e",
                    "end run",
                    "--",
                    title,
                    text));
        }
    }

    /**
     * Uses SetThreadExecutionState with ES_CONTINUOUS and ES_SYSTEM_REQUIRED, which stays in effect while the calling
     * thread lives.
     */
    record Windows() implements DesktopCommands {
        private static final String INHIBIT_SLEEP_SCRIPT = """
                $power = Add-Type -Name Power -Namespace Hearth -PassThru -MemberDefinition '[DllImport("kernel32.dll")] public static extern uint SetThreadExecutionState(uint flags);'
                [void]$power::SetThreadExecutionState(2147483649)
                [void][Console]::In.ReadLine()
                """;

        @Override
        public List<List<String>> inhibitSleepCommands(String reason, long pid) {
            return List.of(List.of(
                    OperatingSystem.windowsPowerShell(),
                    "-NoProfile",
                    "-NonInteractive",
                    "-EncodedCommand",
                    Base64.getEncoder().encodeToString(INHIBIT_SLEEP_SCRIPT.getBytes(StandardCharsets.UTF_16LE))));
        }

        /**
         * Returns no commands, because Windows notifications require a registered application. The window requests
         * attention instead.
         */
        @Override
        public List<List<String>> notifyCommands(String title, String text) {
            return List.of();
        }
    }
}
