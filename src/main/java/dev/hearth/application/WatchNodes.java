// SPDX-License-Identifier: Apache-2.0
package dev.hearth.application;

import dev.hearth.domain.cluster.ClusterSpec;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.port.NodeWatch;
import java.util.function.Consumer;

/** Watches the nodes of a built cluster through its VIP. */
public final class WatchNodes {
    private final ClusterScopedAdapters ports;

    public WatchNodes(ClusterScopedAdapters ports) {
        this.ports = ports;
    }

    /**
     * Starts a watch, which runs until it is closed. The listener is called on other threads.
     *
     * @throws ProblemException KUBECONFIG_UNREADABLE if the cluster's kubeconfig exists neither locally nor on a
     *     server, or the reason why the servers cannot be queried
     */
    public NodeWatch start(ClusterSpec spec, Consumer<NodeWatch.Snapshot> listener)
            throws ProblemException, InterruptedException {
        return ports.openApi(spec).watchNodes(listener);
    }
}
