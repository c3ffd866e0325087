// SPDX-License-Identifier: Apache-2.0
package dev.hearth.adapter.ssh;

import dev.hearth.domain.cluster.SshAccess;
import dev.hearth.support.ShellQuoting;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Builds the script that runs a command with framed output, a predictable environment, a timeout, and sudo. */
final class CommandWrapper {
    /**
     * The only text that the login shell parses. It prints {@link CommandMarkers#READY} and reads a script from stdin.
     *
     * <p>It has no newline, backslash or exclamation mark, so POSIX shells, fish and tcsh all read it the same way.
     * {@code exec} skips the login shell's EXIT trap. The marker is assembled so that {@code set -x} does not print it.
     */
    static final String LOGIN_COMMAND = "exec /bin/sh -c 'printf \"<hearth-%s>\" ready; exec /bin/sh -s'";

    /**
     * LC_ALL=C keeps the output parsable. The system directories are added to PATH because Debian's sshd omits them for
     * ordinary users.
     */
    private static final String ENVIRONMENT = """
            export LC_ALL=C PATH="$PATH:/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin"
            """;

    /**
     * The arguments are the nonce ($1), the timeout in seconds ($2), and the command.
     *
     * <p>The boundary is assembled here, because a command may print its own arguments from the process list or from
     * sudo's log. The command's stderr and exit code follow its stdout on the same stream, because a start-up file may
     * have redirected stderr. The timeout is also enforced on the host, or a lost connection would leave the command
     * running forever.
     */
    private static final String FRAME_SCRIPT = ENVIRONMENT + """
            boundary="<hearth-$1>" limit=$2
            shift 2
            if timeout -k 1 1 true 2>/dev/null; then set -- timeout -k 10 "$limit" "$@"; fi
            printf %s "$boundary"
            { rest=$({ "$@" >&3 3>&-; } 2>&1; printf %s "$boundary$?"); } 3>&1
            printf %s "$boundary$rest$boundary"
            """;

    private static final Duration TIMEOUT_GRACE = Duration.ofSeconds(5);

    private CommandWrapper() {}

    static boolean needsSudo(SshAccess access, boolean root) {
        return root && !access.user().equals("root");
    }

    static String script(List<String> command, CommandMarkers markers, Duration timeout) {
        return script(List.of(), command, markers, timeout);
    }

    /**
     * Returns a script that runs the command through sudo.
     *
     * @param hasPassword whether a password is available for sudo's prompt
     */
    static String sudoScript(List<String> command, CommandMarkers markers, Duration timeout, boolean hasPassword) {
        List<String> sudo =
                hasPassword ? List.of("sudo", "-S", "-p", markers.prompt(), "--") : List.of("sudo", "-n", "--");
        return script(sudo, command, markers, timeout);
    }

    /** Uses {@code exec}, so that sudo's parent is the SSH session and sudo can cache the credentials for it. */
    private static String script(List<String> prefix, List<String> command, CommandMarkers markers, Duration timeout) {
        List<String> argv = new ArrayList<>(prefix);
        argv.addAll(List.of(
                "sh",
                "-c",
                FRAME_SCRIPT,
                "hearth",
                markers.nonce(),
                Long.toString(timeout.plus(TIMEOUT_GRACE).toSeconds())));
        argv.addAll(command);
        // The braces make the shell refuse a script that a lost connection has truncated.
        return "{\n" + ENVIRONMENT + "exec " + ShellQuoting.quote(argv) + " 2>&1\n}\n";
    }
}
