// SPDX-License-Identifier: Apache-2.0
package dev.hearth.application.run;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hearth.adapter.storage.FileJournal;
import dev.hearth.domain.cluster.NodeRole;
import dev.hearth.domain.cluster.NodeSpec;
import dev.hearth.domain.cluster.SshAccess;
import dev.hearth.domain.network.Ipv4;
import dev.hearth.engine.execution.RunHandle;
import dev.hearth.engine.state.RunEvent;
import dev.hearth.engine.state.RunState;
import dev.hearth.node.RunLock;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(60)
class JournaledRunTest {
    @TempDir
    Path folder;

    @Test
    void closesJournalBeforeReleasingLocks() throws Exception {
        CountDownLatch releaseStarted = new CountDownLatch(1);
        CountDownLatch mayRespond = new CountDownLatch(1);
        LocalShellHosts hosts = new LocalShellHosts(folder);
        hosts.commandListener = command -> {
            if (command.name().equals("free-lock")) {
                releaseStarted.countDown();
                await(mayRespond);
            }
        };
        NodeSpec server = new NodeSpec(
                "node1",
                NodeRole.SERVER,
                new SshAccess("node1", 22, "homelab", new SshAccess.Login.Agent(), null, null),
                Ipv4.of("192.168.5.11"),
                null);
        ClusterLock lock = new ClusterLock(
                List.of(server),
                hosts,
                RunLock.PATH,
                () -> new RunLock("ann", "ann@home", "desk", 1, Instant.EPOCH),
                other -> false,
                () -> Instant.EPOCH);
        lock.acquire();
        Path journal = folder.resolve("journal.jsonl");
        FileJournal file = FileJournal.open(journal);
        JournaledRun run = new JournaledRun(
                new FailedRun(),
                new JournalStore.OpenJournal(file, file::close),
                new NodeAccess.Lease(lock, entry -> {}, lock::close));
        await(releaseStarted);
        try {
            FileJournal.open(journal).close();
        } finally {
            mayRespond.countDown();
        }
        assertEquals(RunEvent.Outcome.FAILED, run.await());
    }

    static void await(CountDownLatch latch) {
        try {
            latch.await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private record FailedRun() implements RunHandle {
        @Override
        public void cancel(RunEvent.CancelMode cancelMode) {}

        @Override
        public RunEvent.Outcome await() {
            return RunEvent.Outcome.FAILED;
        }

        @Override
        public RunState state() {
            throw new UnsupportedOperationException();
        }
    }
}
