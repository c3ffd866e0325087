// SPDX-License-Identifier: Apache-2.0
package dev.hearth.adapter.ssh;

import dev.hearth.domain.cluster.SshAccess;
import dev.hearth.support.ShellQuoting;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Wraps a command with its start marker, a predictable environment, a timeout on the host, and sudo. */
final class CommandWrapper {
    /**
     * The arguments are the start marker ($1), the timeout in seconds ($2), and the command.
     *
     * <p>The timeout is also enforced on the host, or a lost connection would leave the command running forever.
     * LC_ALL=C keeps the output parsable. The system directories are added to PATH because Debian's sshd omits them for
     * ordinary users.
     */
    private static final String WRAPPER_SCRIPT = """
            printf %s "$1"
            printf %s "$1" >&2
            limit=$2
            shift 2
            LC_ALL=C PATH="$PATH:/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin"
            export LC_ALL PATH
            if timeout -k 1 1 true 2>/dev/null; then
              exec timeout -k 10 "$limit" "$@"
            fi
            exec "$@"
            """;

    private static final Duration TIMEOUT_GRACE = Duration.ofSeconds(5);

    private CommandWrapper() {}

    static boolean needsSudo(SshAccess access, boolean root) {
        return root && !access.user().equals("root");
    }

    static String commandLine(List<String> command, CommandMarkers markers, Duration timeout) {
        return ShellQuoting.quote(wrap(command, markers, timeout));
    }

    /**
     * Returns a command line that runs through sudo.
     *
     * @param hasPassword whether a password is available for sudo's prompt
     */
    static String sudoCommandLine(List<String> command, CommandMarkers markers, Duration timeout, boolean hasPassword) {
        List<String> argv = new ArrayList<>(List.of("env", "LC_ALL=C", "sudo"));
        argv.addAll(hasPassword ? List.of("-S", "-p", markers.prompt()) : List.of("-n"));
        argv.add("--");
        argv.addAll(wrap(command, markers, timeout));
        return ShellQuoting.quote(argv);
    }

    private static List<String> wrap(List<String> command, CommandMarkers markers, Duration timeout) {
        List<String> argv = new ArrayList<>(List.of(
                "sh",
                "-c",
                WRAPPER_SCRIPT,
                "hearth",
                markers.started(),
                Long.toString(timeout.plus(TIMEOUT_GRACE).toSeconds())));
        argv.addAll(command);
        return argv;
    }
}
