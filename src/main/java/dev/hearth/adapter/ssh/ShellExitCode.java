// SPDX-License-Identifier: Apache-2.0
package dev.hearth.adapter.ssh;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Computes a command's exit code as a shell would report it. */
final class ShellExitCode {
    /** The Linux numbers (signal(7)) of the signals listed in RFC 4254 6.10. */
    private static final Map<String, Integer> SIGNALS = Map.ofEntries(
            Map.entry("HUP", 1),
            Map.entry("INT", 2),
            Map.entry("QUIT", 3),
            Map.entry("ILL", 4),
            Map.entry("ABRT", 6),
            Map.entry("FPE", 8),
            Map.entry("KILL", 9),
            Map.entry("USR1", 10),
            Map.entry("SEGV", 11),
            Map.entry("USR2", 12),
            Map.entry("PIPE", 13),
            Map.entry("ALRM", 14),
            Map.entry("TERM", 15));

    private ShellExitCode() {}

    /**
     * Returns the exit code.
     *
     * @param status the exit status, or -1 if the server sent none
     * @param signal the name of the terminating signal, without the SIG prefix
     * @return 0 to 255, which is 128 plus the signal's number after a signal, or -1 if the command's end was not
     *     observed
     */
    static int of(int status, @Nullable String signal) {
        if (signal != null) {
            return 128 + SIGNALS.getOrDefault(signal, 127);
        }
        return status < 0 ? -1 : status & 0xff;
    }
}
