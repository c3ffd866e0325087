// SPDX-License-Identifier: Apache-2.0
package dev.hearth.simulator;

import dev.hearth.domain.kubernetes.KubernetesNode;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.port.NodeWatch;
import dev.hearth.simulator.model.SimulatedWorld;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Watches the simulated nodes by polling every simulated second and reporting changes. */
final class SimulatedNodeWatch implements NodeWatch {
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);
    private final SimulatedClusterApi api;
    private final SimulatedWorld world;
    private final Consumer<Snapshot> listener;
    private boolean closed;
    private @Nullable Snapshot last;

    private SimulatedNodeWatch(SimulatedClusterApi api, SimulatedWorld world, Consumer<Snapshot> listener) {
        this.api = api;
        this.world = world;
        this.listener = listener;
    }

    static SimulatedNodeWatch start(SimulatedClusterApi api, SimulatedWorld world, Consumer<Snapshot> listener) {
        SimulatedNodeWatch watch = new SimulatedNodeWatch(api, world, listener);
        Thread.ofVirtual().name("practice-watch").start(watch::runPollLoop);
        return watch;
    }

    private void runPollLoop() {
        try {
            List<KubernetesNode> lastNodes = List.of();
            Snapshot snapshot = poll(lastNodes);
            while (publishIfChanged(snapshot)) {
                lastNodes = snapshot.nodes();
                world.sleep(POLL_INTERVAL);
                snapshot = poll(lastNodes);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private Snapshot poll(List<KubernetesNode> lastNodes) throws InterruptedException {
        try {
            return new Snapshot(api.nodes(), Optional.empty());
        } catch (ProblemException e) {
            return new Snapshot(lastNodes, Optional.of(e.problem()));
        }
    }

    private synchronized boolean publishIfChanged(Snapshot snapshot) {
        if (!closed && !snapshot.equals(last)) {
            last = snapshot;
            listener.accept(snapshot);
        }
        return !closed && !world.areWatchesClosed();
    }

    @Override
    public synchronized void close() {
        closed = true;
    }
}
