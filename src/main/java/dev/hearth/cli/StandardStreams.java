// SPDX-License-Identifier: Apache-2.0
package dev.hearth.cli;

import dev.hearth.support.OperatingSystem;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/** Opens standard output and standard error. Files and pipes get UTF-8 on every system. */
public final class StandardStreams {
    private StandardStreams() {}

    public static PrintWriter out() {
        return open(System.out, WindowsConsoleWriter.STD_OUTPUT_HANDLE);
    }

    public static PrintWriter err() {
        return open(System.err, WindowsConsoleWriter.STD_ERROR_HANDLE);
    }

    private static PrintWriter open(PrintStream stream, int windowsStream) {
        Optional<WindowsConsoleWriter> console = OperatingSystem.current() == OperatingSystem.WINDOWS
                ? WindowsConsoleWriter.open(windowsStream)
                : Optional.empty();
        return console.isPresent()
                ? new PrintWriter(console.get(), true)
                : new PrintWriter(stream, true, StandardCharsets.UTF_8);
    }
}
