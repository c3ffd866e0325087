// SPDX-License-Identifier: Apache-2.0
package dev.hearth.app;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.hearth.domain.cluster.ClusterDraft;
import dev.hearth.domain.cluster.ClusterDrafts;
import dev.hearth.domain.cluster.ClusterSpec;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.domain.problem.ProblemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(60)
class RunLocksTest {
    @TempDir
    Path folder;

    @Test
    void aRunOfThisProcessThatLivesIsNoOrphan() throws Exception {
        ShellHosts hosts = new ShellHosts(folder);
        RunLocks here = new RunLocks(folder.resolve("config"));
        try (ClusterLock first = here.lock(spec(), hosts);
                ClusterLock second = here.lock(spec(), hosts)) {
            first.hold();
            assertEquals(
                    ProblemCode.CLUSTER_BUSY,
                    assertThrows(ProblemException.class, second::hold).problem().code());
        }
    }

    /** As a window does that closes when its run has ended. */
    @Test
    void whoLeavesRightAfterARunLeavesNoServerLocked() throws Exception {
        ShellHosts hosts = new ShellHosts(folder);
        CountDownLatch freeing = new CountDownLatch(1);
        CountDownLatch answers = new CountDownLatch(1);
        hosts.heard = command -> {
            if (command.name().equals("free-lock")) {
                freeing.countDown();
                JournaledRunTest.await(answers);
            }
        };
        RunLocks here = new RunLocks(folder.resolve("config"));
        ClusterLock lock = here.lock(spec(), hosts);
        lock.hold();
        Thread end = Thread.startVirtualThread(lock::close);
        freeing.await();
        Thread leaves = Thread.startVirtualThread(here::awaitFree);
        assertFalse(leaves.join(Duration.ofMillis(100)), "it waits");
        answers.countDown();
        leaves.join();
        assertFalse(Files.exists(hosts.lock("192.168.5.11")));
        end.join();
    }

    @Test
    void thisComputersNameIsLookedUpByWhoTakesALock() throws Exception {
        AtomicInteger asked = new AtomicInteger();
        RunLocks here = new RunLocks(folder.resolve("config"), () -> "ann@home" + asked.incrementAndGet());
        try (ClusterLock lock = here.lock(spec(), new ShellHosts(folder))) {
            assertEquals(0, asked.get(), "whoever starts a run is on the window's thread");
            lock.hold();
        }
        assertEquals(1, asked.get());
    }

    @Test
    void whatARunThatHasEndedCouldNotFreeIsAnOrphan() throws Exception {
        ShellHosts hosts = new ShellHosts(folder);
        RunLocks here = new RunLocks(folder.resolve("config"));
        try (ClusterLock first = here.lock(spec(), hosts);
                ClusterLock second = here.lock(spec(), hosts)) {
            first.hold();
            Path lock = hosts.lock("192.168.5.11");
            String left = Files.readString(lock);
            first.close();
            Files.createDirectories(lock.getParent());
            Files.writeString(lock, left);
            second.hold();
        }
    }

    @Test
    void aProcessThatIsGoneLeavesOrphans() throws Exception {
        ShellHosts hosts = new ShellHosts(folder);
        RunLocks here = new RunLocks(folder.resolve("config"));
        try (ClusterLock first = here.lock(spec(), hosts);
                ClusterLock second = here.lock(spec(), hosts)) {
            first.hold();
            orphan(hosts.lock("192.168.5.11"));
            second.hold();
        }
    }

    @Test
    void aProcessNumberThatAnotherProgramGotLaterLeavesOrphansOnceNobodyIsHeardOf() throws Exception {
        ShellHosts hosts = new ShellHosts(folder);
        RunLocks here = new RunLocks(folder.resolve("config"));
        Process later = new ProcessBuilder("sleep", "60").start();
        try (ClusterLock first = here.lock(spec(), hosts);
                ClusterLock second = here.lock(spec(), hosts);
                ClusterLock third = here.lock(spec(), hosts)) {
            first.hold();
            Path lock = hosts.lock("192.168.5.11");
            Files.writeString(
                    lock,
                    Files.readString(lock)
                            .replaceAll("process=\\d+", "process=" + later.pid())
                            .replaceAll("since=.*", "since=" + Instant.EPOCH));
            assertEquals(
                    ProblemCode.CLUSTER_BUSY,
                    assertThrows(ProblemException.class, second::hold).problem().code());
            Files.setLastModifiedTime(lock, FileTime.from(Instant.now().minusSeconds(300)));
            third.hold();
        } finally {
            later.destroyForcibly();
        }
    }

    @Test
    void theSameProcessNumberOnAnotherComputerIsNone() throws Exception {
        ShellHosts hosts = new ShellHosts(folder);
        try (ClusterLock first = new RunLocks(folder.resolve("one")).lock(spec(), hosts);
                ClusterLock second = new RunLocks(folder.resolve("two")).lock(spec(), hosts)) {
            first.hold();
            assertEquals(
                    ProblemCode.CLUSTER_BUSY,
                    assertThrows(ProblemException.class, second::hold).problem().code());
        }
    }

    @Test
    void settingsThatWereCopiedMakeNoOrphanOfTheOtherComputersRun() throws Exception {
        ShellHosts hosts = new ShellHosts(folder);
        RunLocks here = new RunLocks(folder.resolve("config"));
        try (ClusterLock first = here.lock(spec(), hosts);
                ClusterLock second = here.lock(spec(), hosts)) {
            first.hold();
            Path lock = hosts.lock("192.168.5.11");
            orphan(lock);
            Files.writeString(lock, Files.readString(lock).replaceAll("owner=.*", "owner=ann@laptop"));
            assertEquals(
                    ProblemCode.CLUSTER_BUSY,
                    assertThrows(ProblemException.class, second::hold).problem().code());
        }
    }

    /** As if the process that has it were gone. */
    private static void orphan(Path lock) throws Exception {
        Process gone = new ProcessBuilder("true").start();
        gone.waitFor();
        Files.writeString(lock, Files.readString(lock).replaceAll("process=\\d+", "process=" + gone.pid()));
    }

    private static ClusterSpec spec() {
        ClusterDraft draft = ClusterDraft.empty()
                .withName("home")
                .withNodes(java.util.List.of(
                        new ClusterDraft.Node("node1", "192.168.5.11", "", "", "", ClusterDraft.Ssh.empty())))
                .withNetwork(new ClusterDraft.Network(
                        "192.168.5.0/24",
                        "192.168.5.1",
                        "192.168.5.1",
                        "",
                        "192.168.5.200",
                        "192.168.5.201-192.168.5.220",
                        "192.168.5.201",
                        ""))
                .withSsh(new ClusterDraft.Ssh("homelab", "", "agent", "", "none", ""));
        return Objects.requireNonNull(
                ClusterDrafts.check(draft).spec(),
                () -> ClusterDrafts.check(draft).problems().toString());
    }
}
