// SPDX-License-Identifier: Apache-2.0
package dev.hearth.app;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.hearth.domain.cluster.NodeSpec;
import dev.hearth.domain.cluster.Role;
import dev.hearth.domain.cluster.SshAccess;
import dev.hearth.domain.net.Ipv4;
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

/** Two Hearths and three servers; the scripts run in this machine's shell. */
abstract class TwoHearths {
    @TempDir
    Path folder;

    ShellHosts hosts;
    /** By the computers at which the Hearths run. */
    volatile Instant now = Instant.parse("2026-11-22T20:00:00Z");

    @BeforeEach
    void open() {
        hosts = new ShellHosts(folder);
    }

    static Problem refused(ClusterLock lock) {
        return assertThrows(ProblemException.class, lock::hold).problem();
    }

    List<Boolean> locked() {
        assertFalse(Files.exists(folder.resolve("run")));
        return servers().stream()
                .map(server -> Files.exists(hosts.lock(server.name())))
                .toList();
    }

    void silentFor(int seconds) throws Exception {
        for (NodeSpec server : servers()) {
            Files.setLastModifiedTime(
                    hosts.lock(server.name()), FileTime.from(Instant.now().minusSeconds(seconds)));
        }
    }

    ClusterLock lock(String id) {
        return new ClusterLock(servers(), hosts, RunLock.PATH, mine(id), lock -> false, () -> now);
    }

    static Supplier<RunLock> mine(String id) {
        return () -> new RunLock(id, id + "@home", "desk-of-" + id, 1, Instant.parse("2026-11-22T20:00:00Z"));
    }

    static List<NodeSpec> servers() {
        return IntStream.rangeClosed(1, 3)
                .mapToObj(i -> new NodeSpec(
                        "node" + i,
                        Role.SERVER,
                        new SshAccess("node" + i, 22, "homelab", new SshAccess.Login.Agent(), null, null),
                        Ipv4.parse("192.168.5.1" + i).orElseThrow(),
                        null))
                .toList();
    }
}
