// SPDX-License-Identifier: Apache-2.0
package dev.hearth.application.run;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.hearth.domain.cluster.NodeRole;
import dev.hearth.domain.cluster.NodeSpec;
import dev.hearth.domain.cluster.SshAccess;
import dev.hearth.domain.network.Ipv4;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.node.RunLock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** Base class for tests with two Hearth instances and three servers. The lock scripts run in the local shell. */
abstract class AbstractClusterLockTest {
    @TempDir
    Path folder;

    LocalShellHosts hosts;
    /** The current time on the workstations. */
    volatile Instant now = Instant.parse("2026-11-22T20:00:00Z");

    @BeforeEach
    void createHosts() {
        hosts = new LocalShellHosts(folder);
    }

    static Problem assertRefused(ClusterLock lock) {
        return assertThrows(ProblemException.class, lock::acquire).problem();
    }

    List<Boolean> lockStates() {
        assertFalse(Files.exists(folder.resolve("run")));
        return servers().stream()
                .map(server -> Files.exists(hosts.lockFile(server.name())))
                .toList();
    }

    void ageHeartbeats(int seconds) throws Exception {
        for (NodeSpec server : servers()) {
            Files.setLastModifiedTime(
                    hosts.lockFile(server.name()), FileTime.from(Instant.now().minusSeconds(seconds)));
        }
    }

    ClusterLock newLock(String id) {
        return new ClusterLock(servers(), hosts, RunLock.PATH, lockRecord(id), lock -> false, () -> now);
    }

    static Supplier<RunLock> lockRecord(String id) {
        return () -> new RunLock(id, id + "@home", "desk-of-" + id, 1, Instant.parse("2026-11-22T20:00:00Z"));
    }

    static List<NodeSpec> servers() {
        return IntStream.rangeClosed(1, 3)
                .mapToObj(i -> new NodeSpec(
                        "node" + i,
                        NodeRole.SERVER,
                        new SshAccess("node" + i, 22, "homelab", new SshAccess.Login.Agent(), null, null),
                        Ipv4.parse("192.168.5.1" + i).orElseThrow(),
                        null))
                .toList();
    }
}
