// SPDX-License-Identifier: Apache-2.0
package dev.hearth.support;

import java.nio.file.Path;

/** The operating system of the computer that runs Hearth. Other Unix systems count as Linux. */
public enum OperatingSystem {
    LINUX,
    MACOS,
    WINDOWS;

    public static OperatingSystem current() {
        return of(System.getProperty("os.name", ""));
    }

    static OperatingSystem of(String osName) {
        return osName.startsWith("Windows") ? WINDOWS : osName.startsWith("Mac") ? MACOS : LINUX;
    }

    /**
     * Returns the absolute path of a program below the Windows folder. Given only a name, Windows would search the
     * working directory first.
     */
    public static String windowsProgram(String... relativePath) {
        return Path.of(System.getenv().getOrDefault("SystemRoot", "C:\\Windows"), relativePath)
                .toString();
    }

    /** Returns the absolute path of Windows PowerShell, which every supported Windows includes. */
    public static String windowsPowerShell() {
        return windowsProgram("System32", "WindowsPowerShell", "v1.0", "powershell.exe");
    }
}
