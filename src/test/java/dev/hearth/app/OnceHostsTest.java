// SPDX-License-Identifier: Apache-2.0
package dev.hearth.app;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.hearth.domain.cluster.SshAccess;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.domain.secret.Secret;
import dev.hearth.engine.exec.Baton;
import dev.hearth.engine.run.Entry;
import dev.hearth.engine.run.Event;
import dev.hearth.port.CommandResult;
import dev.hearth.port.RemoteCommand;
import dev.hearth.port.RemoteHost;
import dev.hearth.port.RemoteHosts;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

class OnceHostsTest {
    private static final SshAccess NODE =
            new SshAccess("192.168.5.11", 22, "homelab", new SshAccess.Login.Agent(), null, null);
    private static final RemoteCommand UNIT = RemoteCommand.of("unit-state", "systemctl", "show", "k3s");
    private static final RemoteCommand OTHER =
            RemoteCommand.of("read-file", "cat").asRoot();

    private final List<RemoteCommand> asked = new ArrayList<>();
    private boolean away;
    private int answers = Integer.MAX_VALUE;
    private final OnceHosts hosts = new OnceHosts(played(RemoteHosts.class, NODE));

    /** Its commands are written down and answered with their number. */
    private <T> T played(Class<T> port, SshAccess access) {
        return port.cast(Proxy.newProxyInstance(
                port.getClassLoader(), new Class<?>[] {port}, (proxy, method, arguments) -> switch (method.getName()) {
                    case "connect" -> played(RemoteHost.class, access);
                    case "access" -> access;
                    case "run" -> {
                        asked.add((RemoteCommand) arguments[0]);
                        if (away) {
                            throw Problem.blocking(ProblemCode.SSH_CONNECTION_LOST, Map.of("host", access.host()))
                                    .asException();
                        }
                        yield answered((RemoteCommand) arguments[0]);
                    }
                    default -> throw new UnsupportedOperationException(method.getName());
                }));
    }

    /** With its number; several that were asked together with theirs, but for those that are not answered. */
    private CommandResult answered(RemoteCommand command) {
        String number = String.valueOf(asked.size());
        if (command.input() == null) {
            return new CommandResult(0, number, "");
        }
        String[] marks = command.input()
                .revealText()
                .lines()
                .filter(line -> line.endsWith(" $?"))
                .map(line -> line.split(" ")[3])
                .limit(answers)
                .toArray(String[]::new);
        StringBuilder out = new StringBuilder();
        StringBuilder err = new StringBuilder();
        for (int i = 0; i < marks.length; i++) {
            out.append(number)
                    .append('.')
                    .append(i)
                    .append('\n')
                    .append(marks[i])
                    .append(" 0\n");
            err.append('\n').append(marks[i]).append('\n');
        }
        return new CommandResult(0, out.length() == 0 ? number : out.toString(), err.toString());
    }

    private String answer(RemoteCommand command) throws ProblemException, InterruptedException {
        return hosts.connect(NODE).run(command).stdout();
    }

    private static void end(Consumer<Entry> run) {
        run.accept(new Entry(1, Instant.EPOCH, new Event.RunEnded(Event.Outcome.READY, Duration.ZERO)));
    }

    private OnceHosts.Look acting() throws ProblemException, InterruptedException {
        OnceHosts.Look run = hosts.look();
        run.until(() -> {}).hold();
        return run;
    }

    @Test
    void aRunIsALookUntilItsFirstStepIsToAct() throws Exception {
        OnceHosts.Look run = hosts.look();
        List<String> whileLocking = new ArrayList<>();
        Baton baton = run.until(() -> whileLocking.add(answer(UNIT)));
        assertEquals(List.of("1", "1"), List.of(answer(UNIT), answer(UNIT)));
        baton.hold();
        baton.hold();
        assertEquals(List.of("2", "3"), whileLocking);
        assertEquals(List.of("4", "5"), List.of(answer(UNIT), answer(UNIT)));
        end(run);
        baton.hold();
        hosts.look();
        assertEquals(
                List.of("7", "7"),
                List.of(answer(UNIT), answer(UNIT)),
                "neither many acts nor one that came too late outlast their run");
    }

    @Test
    void aLookAsksTheSameOnce() throws Exception {
        Consumer<Entry> look = hosts.look();
        assertEquals("1", answer(UNIT));
        assertEquals("1", answer(UNIT));
        assertEquals("2", answer(UNIT.asRoot()), "another question");
        end(look);
        assertEquals("3", answer(UNIT), "nobody looks");
        hosts.look();
        assertEquals("4", answer(UNIT), "the next look knows nothing of the last");
    }

    @Test
    void whileSomethingIsChangedEveryQuestionGoesToTheMachine() throws Exception {
        hosts.look();
        assertEquals("1", answer(UNIT));
        OnceHosts.Look run = acting();
        assertEquals("2", answer(UNIT));
        assertEquals("3", answer(UNIT));
        end(run);
        assertEquals("4", answer(UNIT), "what was answered before the change does not count");
        assertEquals("4", answer(UNIT));
    }

    @Test
    void answersAreForgottenWhenALookEnds() throws Exception {
        hosts.look();
        Consumer<Entry> other = hosts.look();
        assertEquals("1", answer(UNIT));
        end(other);
        assertEquals("2", answer(UNIT));
    }

    @Test
    void whatIsSentAndWhatFailedIsNotKept() throws Exception {
        hosts.look();
        RemoteCommand sent = UNIT.withInput(Secret.of("token"));
        assertEquals("1", answer(sent));
        assertEquals("2", answer(sent));
        away = true;
        assertThrows(ProblemException.class, () -> answer(UNIT));
        away = false;
        assertEquals("4", answer(UNIT));
    }

    @Test
    void whatALookWillAskIsAskedWithItsFirstQuestion() throws Exception {
        RemoteCommand facts = RemoteCommand.of("survey", "sh").asRoot();
        hosts.look();
        hosts.connect(NODE).expect(List.of(UNIT.asRoot(), OTHER));
        assertEquals("1.0", answer(facts));
        assertEquals(List.of("1.1", "1.2", "2"), List.of(answer(UNIT.asRoot()), answer(OTHER), answer(UNIT)));
        assertEquals("survey", asked.getFirst().name());
    }

    @Test
    void whatWasNotAnsweredWithTheOthersIsAskedByItself() throws Exception {
        hosts.look();
        answers = 1;
        hosts.connect(NODE).expect(List.of(OTHER));
        assertEquals(List.of("1.0", "2"), List.of(answer(UNIT.asRoot()), answer(OTHER)));
        answers = 0;
        hosts.connect(NODE).expect(List.of(OTHER));
        assertEquals("4", answer(RemoteCommand.of("survey", "sh").asRoot()));
    }

    @Test
    void whileSomethingIsChangedNothingIsAskedAhead() throws Exception {
        acting();
        hosts.connect(NODE).expect(List.of(OTHER));
        assertEquals(List.of("1", "2"), List.of(answer(UNIT.asRoot()), answer(OTHER)));
    }
}
