// SPDX-License-Identifier: Apache-2.0
package dev.hearth.adapter.ssh;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.domain.secret.Secret;
import dev.hearth.port.CommandResult;
import dev.hearth.port.RemoteCommand;
import dev.hearth.port.RemoteHost;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Tests against a fake sudo that prints the messages of sudo 1.9.13. It records each call and each line that it reads.
 */
class SudoIT extends AbstractSshTest {
    private static final String CORRECT_PASSWORD = "tr0ub4dor&3 ä";
    private static final RemoteCommand ECHO_INPUT =
            RemoteCommand.script("reads", "echo ran >&2; cat; exit 5").asRoot().withInput(Secret.of("input\n"));
    private static final CommandResult ECHO_RESULT = new CommandResult(5, "input\n", "ran\n");
    /** The rule file selects the behavior: ask, remember (asks once), never, hang, deny or tty. */
    private static final String FAKE_SUDO = """
            here=${0%/*}
            prompt='[sudo] password: '
            patient=yes
            while :; do
              case $1 in
                -n) patient= ;;
                -S) ;;
                -p) prompt=$2; shift ;;
                --) shift; break ;;
                *) echo "usage: sudo ..." >&2; exit 1 ;;
              esac
              shift
            done
            rule=$(cat "$here/rule")
            echo call >> "$here/calls"
            case $rule in
              never) exec "$@" ;;
              hang) exec sleep 20 ;;
              tty) echo 'sudo: sorry, you must have a tty to run sudo' >&2; exit 1 ;;
            esac
            if [ "$rule" = remember ] && [ -e "$here/remembered" ]; then exec "$@"; fi
            if [ -z "$patient" ]; then echo 'sudo: a password is required' >&2; exit 1; fi
            for try in 1 2 3; do
              printf '\\nWe trust you have received the usual lecture.\\n%s' "$prompt" >&2
              if ! IFS= read -r line; then echo >&2; echo 'sudo: no password was provided' >&2; exit 1; fi
              echo read >> "$here/reads"
              if [ "$line" = "$(cat "$here/secret")" ]; then
                if [ "$rule" = deny ]; then echo 'homelab is not in the sudoers file.' >&2; exit 1; fi
                : > "$here/remembered"
                exec "$@"
              fi
              echo 'Sorry, try again.' >&2
            done
            echo 'sudo: 3 incorrect password attempts' >&2
            exit 1
            """;

    private EmbeddedSshServer machine;
    private RemoteHost host;

    @BeforeEach
    void installFakeSudo() throws Exception {
        machine = startServer().installProgram("sudo", FAKE_SUDO);
        Files.writeString(machine.bin.resolve("secret"), CORRECT_PASSWORD);
        secrets.put(SUDO, Secret.of(CORRECT_PASSWORD));
        host = pinAndConnect(machine.access(BY_PASSWORD, EmbeddedSshServer.USER, SUDO));
    }

    @Test
    void sendsPasswordToSudoAndInputToCommand() throws Exception {
        setSudoRule("ask");
        assertEquals(ECHO_RESULT, host.run(ECHO_INPUT));
        assertEquals(ECHO_RESULT, host.run(ECHO_INPUT));
        assertEquals(2, countLines("reads"));
    }

    @Test
    void sendsNoPasswordWhenSudoDoesNotPrompt() throws Exception {
        setSudoRule("never");
        assertEquals(ECHO_RESULT, host.run(ECHO_INPUT));
        assertEquals(
                new CommandResult(0, "", ""),
                host.run(RemoteCommand.of("cat", "cat").asRoot()));
        assertEquals(0, countLines("reads"));
    }

    @Test
    void sendsPasswordOnceWhileSudoCachesIt() throws Exception {
        setSudoRule("remember");
        for (int i = 0; i < 3; i++) {
            assertEquals(ECHO_RESULT, host.run(ECHO_INPUT));
        }
        assertEquals(1, countLines("reads"));
        // After sudo's cache expires, the password is sent again.
        Files.delete(machine.bin.resolve("remembered"));
        assertEquals(ECHO_RESULT, host.run(ECHO_INPUT));
        assertEquals(2, countLines("reads"));
    }

    @Test
    void ignoresPasswordPromptPrintedByCommand() throws Exception {
        setSudoRule("never");
        RemoteCommand printsPrompt = RemoteCommand.script("asks", "printf '[sudo] password for homelab: ' >&2; cat")
                .asRoot();
        assertEquals(new CommandResult(0, "", "[sudo] password for homelab: "), host.run(printsPrompt));
    }

    @Test
    void doesNotRetryWrongPassword() throws Exception {
        setSudoRule("ask");
        secrets.put(SUDO, Secret.of("wrong"));
        Problem wrong = assertProblem(ProblemCode.SUDO_PASSWORD_WRONG, () -> host.run(ECHO_INPUT));
        assertEquals(EmbeddedSshServer.USER, wrong.args().get("user"));
        SshConnectionIT.runConcurrently(
                8, i -> assertProblem(ProblemCode.SUDO_PASSWORD_WRONG, () -> host.run(ECHO_INPUT)));
        assertEquals(1, countLines("calls"));
        assertEquals(1, countLines("reads"));
        secrets.put(SUDO, Secret.of(CORRECT_PASSWORD));
        assertEquals(ECHO_RESULT, host.run(ECHO_INPUT));
    }

    @Test
    void concurrentCommandsTryWrongPasswordOnce() throws Exception {
        setSudoRule("ask");
        secrets.put(SUDO, Secret.of("wrong"));
        SshConnectionIT.runConcurrently(
                8, i -> assertProblem(ProblemCode.SUDO_PASSWORD_WRONG, () -> host.run(ECHO_INPUT)));
        assertEquals(1, countLines("reads"));
    }

    /** sudo hangs when the host's journal is blocked, for example. A retry must not queue behind it. */
    @Test
    void usesNewSessionAfterSudoHangs() throws Exception {
        setSudoRule("hang");
        assertProblem(ProblemCode.COMMAND_TIMEOUT, () -> host.run(ECHO_INPUT.withTimeout(Duration.ofMillis(300))));
        assertEquals(1, machine.loginCount.get());
        setSudoRule("ask");
        assertEquals(ECHO_RESULT, host.run(ECHO_INPUT));
        assertEquals(2, machine.loginCount.get());
        // The old session must close, or a health check every 30 seconds would leak hundreds overnight.
        for (long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(10);
                machine.server.getActiveSessions().size() > 1 && System.nanoTime() < deadline; ) {
            Thread.sleep(20);
        }
        assertEquals(1, machine.server.getActiveSessions().size());
        assertEquals(ECHO_RESULT, host.run(ECHO_INPUT));
        assertEquals(2, machine.loginCount.get());
    }

    @Test
    void runsCommandsConcurrentlyWithCorrectPassword() throws Exception {
        setSudoRule("ask");
        Path barrierFolder = Files.createDirectory(folder.resolve("meeting"));
        // Each command waits for all the others, so running them one at a time would deadlock.
        RemoteCommand waitsAtBarrier = RemoteCommand.script(
                        "meets",
                        ": > \"$1/$$\"; while [ \"$(ls \"$1\" | wc -l)\" -lt 8 ]; do sleep 0.05; done",
                        barrierFolder.toString())
                .asRoot();
        SshConnectionIT.runConcurrently(
                8,
                i -> assertTrue(host.run(waitsAtBarrier.withTimeout(java.time.Duration.ofSeconds(15)))
                        .isSuccess()));
    }

    @Test
    void failsWithoutAnsweringPromptWhenPasswordIsMissing() throws Exception {
        setSudoRule("ask");
        secrets.remove(SUDO);
        assertProblem(ProblemCode.SUDO_PASSWORD_MISSING, () -> host.run(ECHO_INPUT));
        assertEquals(0, countLines("reads"));
        setSudoRule("never");
        assertEquals(ECHO_RESULT, host.run(ECHO_INPUT));
    }

    @Test
    void reportsEachSudoFailure() throws Exception {
        setSudoRule("deny");
        assertEquals(
                "homelab is not in the sudoers file.",
                lastLine(assertProblem(ProblemCode.SUDO_NOT_ALLOWED, () -> host.run(ECHO_INPUT))));
        setSudoRule("tty");
        assertProblem(ProblemCode.SUDO_NEEDS_TERMINAL, () -> host.run(ECHO_INPUT));
        machine.installProgram("sudo", "echo 'sudo: command not found' >&2; exit 127\n");
        assertProblem(ProblemCode.SUDO_MISSING, () -> host.run(ECHO_INPUT));
    }

    /** The env of Rust coreutils 0.0.30 takes sudo's -S as its own option. */
    @Test
    void doesNotRunSudoThroughEnv() throws Exception {
        setSudoRule("ask");
        machine.installProgram("env", "exit 125");
        assertEquals(ECHO_RESULT, host.run(ECHO_INPUT));
    }

    @Test
    void ignoresLoginBannerWhenDiagnosingSudo() throws Exception {
        machine.installProgram("sudo", "echo 'sudo: unable to initialize policy plugin' >&2; exit 1");
        machine.server.setCommandFactory((channel, line) -> new LocalShellCommand(
                "echo 'Guests may not run backups' >&2; " + line, Map.of("PATH", machine.bin.toString())));
        assertEquals(
                "sudo: unable to initialize policy plugin",
                assertProblem(ProblemCode.SUDO_FAILED, () -> host.run(ECHO_INPUT))
                        .detail());
    }

    @Test
    void reportsExpiredPasswordWhileSudoWaitsForNewOne() throws Exception {
        machine.installProgram("sudo", """
                echo 'sudo: Account or password is expired, reset your password and try again' >&2
                printf '[sudo] password for %%p: ' >&2
                read -r line
                """);
        assertProblem(ProblemCode.SSH_PASSWORD_EXPIRED, () -> host.run(ECHO_INPUT));
    }

    @Test
    void rootNeedsNoSudo() throws Exception {
        machine.server.setPasswordAuthenticator((user, password, session) -> user.equals("root"));
        RemoteHost root = pinAndConnect(machine.access(BY_PASSWORD, "root", SUDO));
        assertEquals(ECHO_RESULT, root.run(ECHO_INPUT));
        assertEquals(0, countLines("calls"));
    }

    @Test
    void recognizesMessagesOfOtherSudoVersions() {
        record Case(String output, int prompts, boolean hadPassword, ProblemCode code) {}
        for (Case testCase : List.of(
                new Case("sudo: interactive authentication is required", 0, false, ProblemCode.SUDO_PASSWORD_MISSING),
                new Case("sudo: Authentication failed, try again.", 1, true, ProblemCode.SUDO_PASSWORD_WRONG),
                new Case("sudo: 1 incorrect password attempt", 1, true, ProblemCode.SUDO_PASSWORD_WRONG),
                new Case("Sorry, user homelab may not run sudo on node1.", 1, true, ProblemCode.SUDO_NOT_ALLOWED),
                new Case(
                        "sudo: Account or password is expired, reset your password and try again",
                        0,
                        false,
                        ProblemCode.SSH_PASSWORD_EXPIRED),
                new Case(
                        "You are required to change your password immediately (administrator enforced).",
                        2,
                        true,
                        ProblemCode.SSH_PASSWORD_EXPIRED),
                new Case(
                        "sudo-rs: I'm sorry homelab. I'm afraid I can't do that",
                        0,
                        true,
                        ProblemCode.SUDO_NOT_ALLOWED),
                new Case("sudo: /etc/sudoers is world writable", 0, true, ProblemCode.SUDO_FAILED),
                new Case("sudo: account validation failure, is your account locked?", 1, true, ProblemCode.SUDO_FAILED),
                new Case("sudo: a terminal is required to read the password", 0, true, ProblemCode.SUDO_NEEDS_TERMINAL),
                new Case("/bin/sh: 3: exec: sudo: not found", 0, true, ProblemCode.SUDO_MISSING))) {
            Problem problem = SudoErrorMapper.toProblem(
                    machine.access(BY_PASSWORD), testCase.output(), testCase.prompts(), testCase.hadPassword());
            assertEquals(testCase.output(), problem.detail());
            assertEquals(testCase.code(), problem.code(), testCase.output());
            assertEquals(
                    testCase.code() == ProblemCode.SUDO_PASSWORD_MISSING,
                    problem.args().containsKey("code"),
                    "the code argument must be set only when sudo prompts although the plan specifies passwordless sudo");
            assertEquals(
                    Map.of("host", machine.access(BY_PASSWORD).host(), "user", EmbeddedSshServer.USER),
                    SudoErrorMapper.toProblem(
                                    machine.access(BY_PASSWORD, EmbeddedSshServer.USER, SUDO),
                                    testCase.output(),
                                    testCase.prompts(),
                                    testCase.hadPassword())
                            .args());
        }
    }

    private void setSudoRule(String rule) throws IOException {
        Files.writeString(machine.bin.resolve("rule"), rule);
    }

    private long countLines(String file) throws IOException {
        Path path = machine.bin.resolve(file);
        return Files.exists(path) ? Files.readAllLines(path).size() : 0;
    }

    private static String lastLine(Problem problem) {
        return problem.detail().lines().reduce("", (first, second) -> second);
    }
}
