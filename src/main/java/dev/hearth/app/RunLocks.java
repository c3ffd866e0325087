// SPDX-License-Identifier: Apache-2.0
package dev.hearth.app;

import dev.hearth.adapter.store.DeskId;
import dev.hearth.domain.cluster.ClusterSpec;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.node.LockedBy;
import dev.hearth.node.RunLock;
import dev.hearth.port.RemoteHosts;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/** The locks that runs of this computer's Hearth hold on servers. */
final class RunLocks {
    private static final Duration PATIENCE = Duration.ofSeconds(10);
    private final Path config;
    private final Later<String> owner;
    private final Map<String, ClusterLock> locks = new ConcurrentHashMap<>();

    /** @param config folder that holds this Hearth's id */
    RunLocks(Path config) {
        this(config, RunLocks::owner);
    }

    /** @param owner {@code user@computer}; on some computers it takes seconds to find its name */
    RunLocks(Path config, Supplier<String> owner) {
        this.config = config;
        this.owner = new Later<>(owner);
    }

    /** Waits for nobody: who starts a run is on the window's thread. */
    ClusterLock lock(ClusterSpec spec, RemoteHosts hosts) throws ProblemException {
        String desk = DeskId.in(config);
        String id = UUID.randomUUID().toString();
        Later<RunLock> mine = new Later<>(
                () -> new RunLock(id, owner.get(), desk, ProcessHandle.current().pid(), Instant.now()));
        ClusterLock made = new ClusterLock(
                spec.servers(), hosts, RunLock.PATH, mine, other -> orphan(other, mine.get()), InstantSource.system());
        locks.put(id, made);
        return made;
    }

    /**
     * Waits a while until servers are free again whose run has only just ended: afterwards nobody can reach them any
     * more.
     */
    void awaitFree() {
        try {
            for (ClusterLock lock : locks.values()) {
                lock.awaitFree(PATIENCE);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /**
     * A lock of this computer whose process is gone, or is this one and knows nothing of it. The owner counts too:
     * settings that were copied or that follow a person carry the same id to another computer, whose processes nobody
     * sees here.
     */
    private boolean orphan(LockedBy other, RunLock mine) {
        RunLock lock = other.lock();
        if (!lock.desk().equals(mine.desk()) || !lock.owner().equals(mine.owner())) {
            return false;
        }
        locks.values().removeIf(ClusterLock::closed);
        return lock.process() == ProcessHandle.current().pid()
                ? !locks.containsKey(lock.id())
                : ProcessHandle.of(lock.process())
                        .filter(process -> !other.stale() || !began(process).isAfter(lock.since()))
                        .isEmpty();
    }

    /**
     * After a restart of the computer, another program may have the number. Linux tells this by the date of today's
     * clock, so it alone does not count.
     */
    private static Instant began(ProcessHandle process) {
        return process.info().startInstant().orElse(Instant.MIN);
    }

    private static String owner() {
        try {
            return System.getProperty("user.name") + "@"
                    + InetAddress.getLocalHost().getHostName();
        } catch (UnknownHostException e) {
            return System.getProperty("user.name");
        }
    }
}
