// SPDX-License-Identifier: Apache-2.0
package dev.hearth.app;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hearth.adapter.store.FileJournal;
import dev.hearth.domain.cluster.NodeSpec;
import dev.hearth.domain.cluster.Role;
import dev.hearth.domain.cluster.SshAccess;
import dev.hearth.domain.net.Ipv4;
import dev.hearth.engine.exec.RunHandle;
import dev.hearth.engine.run.Event;
import dev.hearth.engine.run.RunState;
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
    void anotherRunMayBeginWhileServersAreStillBeingFreed() throws Exception {
        CountDownLatch freeing = new CountDownLatch(1);
        CountDownLatch answers = new CountDownLatch(1);
        ShellHosts hosts = new ShellHosts(folder);
        hosts.heard = command -> {
            if (command.name().equals("free-lock")) {
                freeing.countDown();
                await(answers);
            }
        };
        NodeSpec server = new NodeSpec(
                "node1",
                Role.SERVER,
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
        lock.hold();
        Path journal = folder.resolve("journal.jsonl");
        JournaledRun run = new JournaledRun(new Failed(), FileJournal.open(journal), lock, end -> {});
        await(freeing);
        try {
            FileJournal.open(journal).close();
        } finally {
            answers.countDown();
        }
        assertEquals(Event.Outcome.FAILED, run.await());
    }

    static void await(CountDownLatch latch) {
        try {
            latch.await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private record Failed() implements RunHandle {
        @Override
        public void cancel(Event.Cancel how) {}

        @Override
        public Event.Outcome await() {
            return Event.Outcome.FAILED;
        }

        @Override
        public RunState state() {
            throw new UnsupportedOperationException();
        }
    }
}
