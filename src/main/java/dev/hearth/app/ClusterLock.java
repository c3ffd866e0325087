// SPDX-License-Identifier: Apache-2.0
package dev.hearth.app;

import dev.hearth.domain.cluster.NodeSpec;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.domain.problem.Retry;
import dev.hearth.engine.exec.Baton;
import dev.hearth.node.LockedBy;
import dev.hearth.node.NodeShell;
import dev.hearth.node.RunLock;
import dev.hearth.port.RemoteHosts;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The baton of a real cluster: a lock on every server that answers, taken in the plan's order, so that of two Hearths
 * one waits. A server that does not answer has none until it does: what is wrong with it, its own steps say.
 */
final class ClusterLock implements Baton, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ClusterLock.class);
    private static final long BEAT_SECONDS = 15;
    /**
     * So long a sign of life counts. Others wait longer before they take over ({@link LockedBy#STALE}), and so do beats
     * that a dead server delays.
     */
    private static final Duration FRESH = Duration.ofSeconds(40);
    /** A computer that woke up has no network for a moment. */
    private static final Duration WAKING = Duration.ofSeconds(60);

    private static final long PAUSE_SECONDS = 1;
    /** Who finds another server locked by this run lets go of the first within it. */
    private static final long RIVAL_SECONDS = 3;

    private final List<NodeSpec> servers;
    private final RemoteHosts hosts;
    private final String path;
    private final Supplier<RunLock> mine;
    private final Predicate<LockedBy> orphan;
    private final InstantSource clock;
    private final ReentrantLock taking = new ReentrantLock();
    private final ReentrantLock beating = new ReentrantLock();
    /** Servers with this run's lock, and which start of theirs had it: the lock does not outlive that. */
    private final Map<NodeShell, String> held = new ConcurrentHashMap<>();
    /** Servers that did not answer when they were to be locked. */
    private final Set<NodeSpec> open = ConcurrentHashMap.newKeySet();

    private final CountDownLatch closed = new CountDownLatch(1);
    private final CountDownLatch freed = new CountDownLatch(1);
    private boolean taken;
    private volatile @Nullable Problem refused;
    /** When it was asked for last whether this run still has its locks. */
    private volatile Instant confirmed = Instant.MIN;

    /**
     * @param path of the lock on a server
     * @param mine asked for when a lock is taken, and may take long then
     * @param orphan whether nobody stands behind a lock any more
     * @param clock goes on while the computer sleeps
     */
    ClusterLock(
            List<NodeSpec> servers,
            RemoteHosts hosts,
            String path,
            Supplier<RunLock> mine,
            Predicate<LockedBy> orphan,
            InstantSource clock) {
        this.servers = servers;
        this.hosts = hosts;
        this.path = path;
        this.mine = mine;
        this.orphan = orphan;
        this.clock = clock;
    }

    @Override
    public void hold() throws ProblemException, InterruptedException {
        taking.lockInterruptibly();
        try {
            if (!taken && refused == null) {
                takeAll();
            } else if (refused == null && held.isEmpty()) {
                takeOpen();
            } else if (refused == null && !fresh()) {
                confirm();
            }
        } finally {
            taking.unlock();
        }
        Problem problem = refused;
        if (problem != null) {
            throw problem.asException();
        }
    }

    /** Whether nobody can have taken over since. A clock that was set back says nothing. */
    private boolean fresh() {
        Instant now = clock.instant();
        return !now.isBefore(confirmed) && now.isBefore(confirmed.plus(FRESH));
    }

    /**
     * After a sleep, which no thread notices by itself. Nothing is changed on the word of servers that cannot be asked.
     */
    private void confirm() throws ProblemException, InterruptedException {
        beating.lockInterruptibly();
        try {
            Instant begun = clock.instant();
            while (refused == null && !fresh()) {
                Optional<ProblemException> silence = beat();
                if (silence.isPresent()
                        && (begun.plus(WAKING).isBefore(clock.instant())
                                || closed.await(PAUSE_SECONDS, TimeUnit.SECONDS))) {
                    throw silence.get();
                }
            }
        } finally {
            beating.unlock();
        }
    }

    private void takeAll() throws InterruptedException {
        confirmed = clock.instant();
        for (NodeSpec server : servers) {
            Optional<LockedBy> other = take(server);
            if (other.isPresent()) {
                refused = refusal(server, other.get());
                free();
                return;
            }
        }
        taken = true;
        Thread.ofVirtual().name("lock").start(this::live);
    }

    /** Locks the servers that answer by now. */
    void takeOpen() throws InterruptedException {
        for (NodeSpec server : open) {
            Optional<LockedBy> other = take(server);
            if (other.isPresent() && !closed.await(RIVAL_SECONDS, TimeUnit.SECONDS)) {
                other = take(server);
            }
            if (other.isPresent()) {
                refused = refusal(server, other.get());
                return;
            }
        }
    }

    private Optional<LockedBy> take(NodeSpec server) throws InterruptedException {
        try {
            NodeShell shell = shell(server);
            // An answer that was lost left this run's own.
            Optional<LockedBy> other = shell.takeLock(path, mine.get())
                    .filter(some -> !some.lock().id().equals(mine.get().id()));
            if (other.isPresent() && orphan.test(other.get())) {
                LOG.info("{} is locked by a run of this computer that is gone", server.name());
                shell.freeLock(path, other.get().lock().id());
                other = shell.takeLock(path, mine.get());
            }
            if (other.isEmpty()) {
                held.put(shell, shell.boot());
                open.remove(server);
                if (closed()) {
                    free(shell);
                }
            }
            return other;
        } catch (ProblemException e) {
            LOG.info("no lock on {}: {}", server.name(), e.getMessage());
            // A password that is wrong is not tried again and again.
            if (e.problem().retry() == Retry.SOON) {
                open.add(server);
            } else {
                open.remove(server);
            }
            return Optional.empty();
        }
    }

    private Problem refusal(NodeSpec server, LockedBy other) {
        return Problem.blocking(
                other.stale() ? ProblemCode.CLUSTER_LOCK_STALE : ProblemCode.CLUSTER_BUSY,
                Map.of(
                        "host",
                        server.name(),
                        "owner",
                        other.lock().owner(),
                        "since",
                        other.lock().since().toString(),
                        "seconds",
                        String.valueOf(other.quiet().toSeconds()),
                        "path",
                        path));
    }

    private void live() {
        try {
            while (!closed.await(BEAT_SECONDS, TimeUnit.SECONDS)) {
                beat();
                takeOpen();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /**
     * Tells the servers that this run lives. A lock that somebody has taken over meanwhile ends it.
     *
     * @return why none of them could be told; empty when one was
     */
    Optional<ProblemException> beat() throws InterruptedException {
        beating.lockInterruptibly();
        try {
            Instant begun = clock.instant();
            List<NodeShell> all = List.copyOf(held.keySet());
            List<ProblemException> silent = new ArrayList<>();
            for (NodeShell shell : all) {
                try {
                    if (!shell.keepLock(path, mine.get().id()) && !restarted(shell)) {
                        refused = Problem.blocking(
                                ProblemCode.CLUSTER_TAKEN_OVER,
                                Map.of("host", shell.host().access().host()));
                        held.remove(shell);
                    }
                } catch (ProblemException e) {
                    LOG.info("the lock was not kept up: {}", e.getMessage());
                    silent.add(e);
                }
            }
            if (silent.isEmpty() || silent.size() < all.size()) {
                confirmed = begun;
                return Optional.empty();
            }
            return Optional.of(silent.getFirst());
        } finally {
            beating.unlock();
        }
    }

    /**
     * A server that was restarted has lost its lock and nobody took it: it is taken again, unless somebody was faster.
     */
    private boolean restarted(NodeShell shell) throws ProblemException, InterruptedException {
        String before = held.get(shell);
        if (before == null) {
            // The run has ended meanwhile, and freed it.
            return false;
        }
        String boot = shell.boot();
        boolean again = !boot.equals(before) && shell.takeLock(path, mine.get()).isEmpty();
        if (again) {
            LOG.info("{} was restarted, and locked again", shell.host().access().host());
            held.put(shell, boot);
        }
        return again;
    }

    /**
     * Frees what a Hearth that is not heard of any more left. One that is alive keeps all, though it were heard of on
     * one server alone.
     */
    void takeOver() throws ProblemException, InterruptedException {
        Map<NodeSpec, LockedBy> left = new LinkedHashMap<>();
        for (NodeSpec server : servers) {
            try {
                shell(server).lockedBy(path).ifPresent(other -> left.put(server, other));
            } catch (ProblemException e) {
                LOG.info("nothing to take over on {}: {}", server.name(), e.getMessage());
            }
        }
        for (Map.Entry<NodeSpec, LockedBy> one : left.entrySet()) {
            if (!one.getValue().stale() && !orphan.test(one.getValue())) {
                throw refusal(one.getKey(), one.getValue()).asException();
            }
        }
        for (Map.Entry<NodeSpec, LockedBy> one : left.entrySet()) {
            try {
                shell(one.getKey()).freeLock(path, one.getValue().lock().id());
            } catch (ProblemException e) {
                LOG.info("not taken over on {}: {}", one.getKey().name(), e.getMessage());
            }
        }
    }

    private NodeShell shell(NodeSpec server) throws ProblemException, InterruptedException {
        return new NodeShell(server.name(), hosts.connect(server.access()));
    }

    /** Whether its run has ended; what it could not free on a server that was away is an orphan then. */
    boolean closed() {
        return closed.getCount() == 0;
    }

    /**
     * Waits until all servers are free again that this run had, but no longer than that: one that is away answers late
     * or never.
     */
    void awaitFree(Duration most) throws InterruptedException {
        if (!held.isEmpty() && !freed.await(most.toMillis(), TimeUnit.MILLISECONDS)) {
            LOG.info(
                    "locks were left on {}",
                    held.keySet().stream()
                            .map(shell -> shell.host().access().host())
                            .toList());
        }
    }

    @Override
    public void close() {
        closed.countDown();
        free();
        freed.countDown();
    }

    /** Side by side: a server that is away keeps no other one locked. */
    private void free() {
        List<Thread> all = held.keySet().stream()
                .map(shell -> Thread.ofVirtual().name("unlock").start(() -> free(shell)))
                .toList();
        try {
            for (Thread one : all) {
                one.join();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void free(NodeShell shell) {
        try {
            shell.freeLock(path, mine.get().id());
        } catch (ProblemException e) {
            LOG.info("a lock was left: {}", e.getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        held.remove(shell);
    }
}
