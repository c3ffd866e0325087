// SPDX-License-Identifier: Apache-2.0
package dev.hearth.adapter.kubernetes;

import dev.hearth.adapter.TimeLimiter;
import dev.hearth.domain.cluster.TimeoutScale;
import dev.hearth.domain.kubernetes.KubernetesNode;
import dev.hearth.domain.problem.Problem;
import dev.hearth.port.NodeWatch;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.informers.ResourceEventHandler;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import java.io.IOException;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Watches nodes with a fabric8 informer, which lists, watches, relists after 410 Gone and reconnects with backoff.
 *
 * <p>The informer cannot detect a server that has lost power: nothing closes the connection, fabric8's JDK client sends
 * no pings, and the VIP may have moved to another server. This class therefore checks the server every second and
 * starts a new informer if there is no response.
 */
final class Fabric8NodeWatch implements NodeWatch {
    /**
     * How often the server is checked. This interval plus the check's timeout is shorter than any kube-vip failover
     * (its lease is at least 5 s), so no failover is missed.
     */
    private static final Duration LIVENESS_INTERVAL = Duration.ofSeconds(1);

    private static final Duration LIVENESS_TIMEOUT = Duration.ofSeconds(1);
    private static final Duration MAX_BACKOFF = Duration.ofSeconds(4);
    private static final Duration LIST_TIMEOUT = Duration.ofSeconds(5);
    private final KubernetesClient client;
    private final ApiErrorMapper errorMapper;
    private final TimeoutScale scale;
    private final Consumer<Snapshot> listener;
    private final Thread thread;
    private volatile boolean closed;
    private @Nullable Snapshot lastSnapshot;

    Fabric8NodeWatch(
            KubernetesClient client, ApiErrorMapper errorMapper, TimeoutScale scale, Consumer<Snapshot> listener) {
        this.client = client;
        this.errorMapper = errorMapper;
        this.scale = scale;
        this.listener = listener;
        this.thread = Thread.ofVirtual().name("nodes-watch").unstarted(this::watchLoop);
    }

    void start() {
        thread.start();
    }

    private void watchLoop() {
        try {
            Duration backoff = LIVENESS_INTERVAL;
            while (!closed) {
                if (runInformer()) {
                    backoff = LIVENESS_INTERVAL;
                } else {
                    Thread.sleep(backoff);
                    backoff =
                            backoff.multipliedBy(2).compareTo(MAX_BACKOFF) < 0 ? backoff.multipliedBy(2) : MAX_BACKOFF;
                }
            }
        } catch (InterruptedException e) {
            // The watch was closed.
        }
    }

    /** Runs one informer until the server stops responding. Returns false if the initial list failed. */
    private boolean runInformer() throws InterruptedException {
        SharedIndexInformer<Node> informer = client.nodes().runnableInformer(0);
        try {
            informer.exceptionHandler((started, thrown) -> started);
            informer.addEventHandler(new ChangeHandler(() -> publish(informer)));
            informer.start().toCompletableFuture().get(scale.apply(LIST_TIMEOUT).toMillis(), TimeUnit.MILLISECONDS);
            publish(informer);
            do {
                Thread.sleep(LIVENESS_INTERVAL);
            } while (informer.isRunning() && isServerResponding());
            return true;
        } catch (ExecutionException e) {
            publishUnreachable(errorMapper.toProblem(e, "nodes"));
            return false;
        } catch (TimeoutException e) {
            publishUnreachable(
                    errorMapper.notReady("nodes: " + scale.apply(LIST_TIMEOUT).toSeconds() + " s"));
            return false;
        } finally {
            informer.stop();
        }
    }

    /** Any HTTP response counts, because a busy server is still reachable. */
    private boolean isServerResponding() throws InterruptedException {
        try {
            return TimeLimiter.call(scale.apply(LIVENESS_TIMEOUT), () -> {
                try {
                    client.raw("/livez");
                    return true;
                } catch (KubernetesClientException e) {
                    return e.getCode() > 0;
                }
            });
        } catch (IOException e) {
            return false;
        }
    }

    private void publish(SharedIndexInformer<Node> informer) {
        if (informer.hasSynced()) {
            publish(new Snapshot(
                    informer.getStore().list().stream()
                            .map(NodeStatusMapper::toNodeStatus)
                            .sorted(Comparator.comparing(KubernetesNode::name))
                            .toList(),
                    Optional.empty()));
        }
    }

    /** Publishes once per outage, even if the error message changes. */
    private synchronized void publishUnreachable(Problem problem) {
        if (lastSnapshot == null || lastSnapshot.outage().isEmpty()) {
            publish(new Snapshot(lastSnapshot == null ? List.of() : lastSnapshot.nodes(), Optional.of(problem)));
        }
    }

    /** Publishes the snapshot only if it has changed. A node's heartbeat is not a change. */
    private synchronized void publish(Snapshot snapshot) {
        if (!closed && !snapshot.equals(lastSnapshot)) {
            lastSnapshot = snapshot;
            listener.accept(snapshot);
        }
    }

    boolean isClosed() {
        return closed;
    }

    @Override
    public synchronized void close() {
        closed = true;
        thread.interrupt();
    }

    /** Ignores the details of each event, because the informer's store has the current state. */
    private record ChangeHandler(Runnable onChange) implements ResourceEventHandler<Node> {
        @Override
        public void onAdd(Node node) {
            onChange.run();
        }

        @Override
        public void onUpdate(Node before, Node after) {
            onChange.run();
        }

        @Override
        public void onDelete(Node node, boolean unknown) {
            onChange.run();
        }
    }
}
