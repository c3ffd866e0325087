// SPDX-License-Identifier: Apache-2.0
package dev.hearth.port;

import dev.hearth.domain.kubernetes.KubernetesNode;
import dev.hearth.domain.problem.Problem;
import java.util.List;
import java.util.Optional;

/** A watch on the cluster's nodes. No updates are delivered after it is closed. */
public interface NodeWatch extends AutoCloseable {
    @Override
    void close();

    /**
     * The nodes as last reported by the API server.
     *
     * @param nodes sorted by name; the last known state while the API is unreachable
     * @param outage why no newer state is available; empty while the API is reachable
     */
    record Snapshot(List<KubernetesNode> nodes, Optional<Problem> outage) {
        public Snapshot {
            nodes = List.copyOf(nodes);
        }
    }
}
