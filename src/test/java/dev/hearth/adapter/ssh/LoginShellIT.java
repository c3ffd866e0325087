// SPDX-License-Identifier: Apache-2.0
package dev.hearth.adapter.ssh;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.domain.secret.Secret;
import dev.hearth.port.CommandResult;
import dev.hearth.port.RemoteCommand;
import dev.hearth.port.RemoteHost;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests start-up files with /bin/sh as the login shell. {@code LoginLabTest} uses other shells. */
class LoginShellIT extends AbstractSshTest {
    private static final RemoteCommand ECHO_INPUT =
            RemoteCommand.script("reads", "echo err >&2; cat; exit 5").withInput(Secret.of("input"));
    private static final CommandResult ECHO_RESULT = new CommandResult(5, "input", "err\n");

    @ParameterizedTest
    @ValueSource(
            strings = {
                "echo Welcome; printf 'disk is 91%% full' >&2",
                "trap 'echo goodbye; exit 0' EXIT",
                "stty erase ^H",
                "printf 'Update now? '; read answer; read another",
                "set -x",
                "exec 2>&1",
                "exec 2>/dev/null",
                "PATH=/nowhere"
            })
    void returnsOnlyResultOfCommand(String startupFile) throws Exception {
        assertEquals(ECHO_RESULT, connectWith(startupFile).run(ECHO_INPUT));
    }

    @Test
    void doesNotWaitForBackgroundProcessOfStartupFile() throws Exception {
        Path running = Files.createFile(folder.resolve("running"));
        RemoteHost host = connectWith("while [ -e '" + running + "' ]; do sleep 0.2; done &");
        assertEquals(ECHO_RESULT, host.run(ECHO_INPUT));
        Files.delete(running);
    }

    /** Dropbear limits the command to 9,000 bytes, and fish and tcsh quote differently from sh. */
    @Test
    void sendsSameShortCommandForEveryScript() throws Exception {
        EmbeddedSshServer machine = startServer();
        String argument = "it's \\ \"$HOME\" !1 `id` ä\n".repeat(1000);
        RemoteCommand large = RemoteCommand.script("large", "# padding\n".repeat(5000) + "printf %s \"$1\"", argument);
        assertEquals(new CommandResult(0, argument, ""), pinAndConnect(machine).run(large));
        assertEquals(List.of(CommandWrapper.LOGIN_COMMAND), machine.commandLines);
        assertFalse(CommandWrapper.LOGIN_COMMAND.matches("(?s).*[\n\\\\!].*"));
    }

    @Test
    void namesLoginShellWhenStartupFileReadsAllInput() throws Exception {
        RemoteHost host = connectWith("cat >/dev/null");
        Problem timeout = assertProblem(
                ProblemCode.COMMAND_TIMEOUT, () -> host.run(ECHO_INPUT.withTimeout(Duration.ofMillis(300))));
        assertEquals("login", timeout.args().get("code"));
    }

    @Test
    void reportsPasswordThatSshdFindsExpired() throws Exception {
        RemoteHost host = connectWith("echo 'WARNING: Your password has expired.' >&2; exit 1");
        assertProblem(ProblemCode.SSH_PASSWORD_EXPIRED, () -> host.run(ECHO_INPUT.asRoot()));
    }

    @Test
    void doesNotBlameSudoWhenLoginShellExits() throws Exception {
        RemoteHost host = connectWith("echo 'Closed for maintenance'; exit 0");
        Problem problem = assertProblem(ProblemCode.SSH_NO_SHELL, () -> host.run(ECHO_INPUT.asRoot()));
        assertEquals("Closed for maintenance", problem.detail());
    }

    private RemoteHost connectWith(String startupFile) throws Exception {
        EmbeddedSshServer machine = startServer();
        machine.server.setCommandFactory((channel, line) -> new LocalShellCommand(startupFile + "\n" + line, Map.of()));
        return pinAndConnect(machine);
    }
}
