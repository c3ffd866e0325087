// SPDX-License-Identifier: Apache-2.0
package dev.hearth.application.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.hearth.domain.cluster.SshAccess;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.domain.secret.Secret;
import dev.hearth.engine.execution.WriteLock;
import dev.hearth.engine.state.JournalEntry;
import dev.hearth.engine.state.RunEvent;
import dev.hearth.port.CommandResult;
import dev.hearth.port.RemoteCommand;
import dev.hearth.port.RemoteHost;
import dev.hearth.port.StreamSource;
import dev.hearth.port.TransferListener;
import dev.hearth.simulator.fixture.ForwardingRemoteHosts;
import dev.hearth.ui.testing.IdleHomelab;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

class CachingRemoteHostsTest {
    private static final SshAccess NODE =
            new SshAccess("192.168.5.11", 22, "homelab", new SshAccess.Login.Agent(), null, null);
    private static final RemoteCommand UNIT = RemoteCommand.of("unit-state", "systemctl", "show", "k3s");

    private final List<RemoteCommand> executed = new ArrayList<>();
    private boolean disconnected;
    private final CachingRemoteHosts hosts =
            new CachingRemoteHosts(new ForwardingRemoteHosts(IdleHomelab.ADAPTERS.hosts()) {
                @Override
                public RemoteHost connect(SshAccess access) {
                    return new NumberingHost();
                }
            });

    /** Records commands and responds with their sequence number, which shows whether a result came from the cache. */
    private final class NumberingHost implements RemoteHost {
        @Override
        public SshAccess access() {
            return NODE;
        }

        @Override
        public CommandResult run(RemoteCommand command) throws ProblemException {
            executed.add(command);
            if (disconnected) {
                throw Problem.blocking(ProblemCode.SSH_CONNECTION_LOST, Map.of("host", NODE.host()))
                        .asException();
            }
            return new CommandResult(0, String.valueOf(executed.size()), "");
        }

        @Override
        public void upload(
                StreamSource source, long size, String target, String mode, String sha256, TransferListener transfer)
                throws ProblemException, InterruptedException {
            throw new UnsupportedOperationException();
        }

        @Override
        public void download(String source, OutputStream target)
                throws IOException, ProblemException, InterruptedException {
            throw new UnsupportedOperationException();
        }

        @Override
        public void upload(Path source, String target, String mode, String sha256, TransferListener listener) {
            throw new AssertionError("unexpected upload to " + target);
        }
    }

    private String stdoutOf(RemoteCommand command) throws ProblemException, InterruptedException {
        return hosts.connect(NODE).run(command).stdout();
    }

    private static void endRun(Consumer<JournalEntry> run) {
        run.accept(new JournalEntry(1, Instant.EPOCH, new RunEvent.RunEnded(RunEvent.Outcome.READY, Duration.ZERO)));
    }

    private CachingRemoteHosts.RunScope beginWritingRun() throws ProblemException, InterruptedException {
        CachingRemoteHosts.RunScope run = hosts.beginRun();
        run.cacheUntilAcquired(() -> {}).acquire();
        return run;
    }

    @Test
    void cachesUntilWriteLockIsAcquired() throws Exception {
        CachingRemoteHosts.RunScope run = hosts.beginRun();
        List<String> whileLocking = new ArrayList<>();
        WriteLock writeLock = run.cacheUntilAcquired(() -> whileLocking.add(stdoutOf(UNIT)));
        assertEquals(List.of("1", "1"), List.of(stdoutOf(UNIT), stdoutOf(UNIT)));
        writeLock.acquire();
        writeLock.acquire();
        assertEquals(List.of("2", "3"), whileLocking);
        assertEquals(List.of("4", "5"), List.of(stdoutOf(UNIT), stdoutOf(UNIT)));
        endRun(run);
        writeLock.acquire();
        hosts.beginRun();
        assertEquals(
                List.of("7", "7"),
                List.of(stdoutOf(UNIT), stdoutOf(UNIT)),
                "caching must resume after a run ends, even if it acquired the lock repeatedly or after its end");
    }

    @Test
    void runsIdenticalCommandOncePerRun() throws Exception {
        Consumer<JournalEntry> run = hosts.beginRun();
        assertEquals("1", stdoutOf(UNIT));
        assertEquals("1", stdoutOf(UNIT));
        assertEquals("2", stdoutOf(UNIT.asRoot()), "the same command as root must be cached separately");
        endRun(run);
        assertEquals("3", stdoutOf(UNIT), "nothing must be cached while no run is active");
        hosts.beginRun();
        assertEquals("4", stdoutOf(UNIT), "a new run must start with an empty cache");
    }

    @Test
    void bypassesCacheWhileAnyRunIsWriting() throws Exception {
        hosts.beginRun();
        assertEquals("1", stdoutOf(UNIT));
        CachingRemoteHosts.RunScope run = beginWritingRun();
        assertEquals("2", stdoutOf(UNIT));
        assertEquals("3", stdoutOf(UNIT));
        endRun(run);
        assertEquals("4", stdoutOf(UNIT), "results cached before a change must be discarded");
        assertEquals("4", stdoutOf(UNIT));
    }

    @Test
    void clearsCacheWhenRunEnds() throws Exception {
        hosts.beginRun();
        Consumer<JournalEntry> other = hosts.beginRun();
        assertEquals("1", stdoutOf(UNIT));
        endRun(other);
        assertEquals("2", stdoutOf(UNIT));
    }

    @Test
    void doesNotCacheFailuresOrCommandsWithInput() throws Exception {
        hosts.beginRun();
        RemoteCommand sent = UNIT.withInput(Secret.of("token"));
        assertEquals("1", stdoutOf(sent));
        assertEquals("2", stdoutOf(sent));
        disconnected = true;
        assertThrows(ProblemException.class, () -> stdoutOf(UNIT));
        disconnected = false;
        assertEquals("4", stdoutOf(UNIT));
    }
}
