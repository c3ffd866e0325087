// SPDX-License-Identifier: Apache-2.0
package dev.hearth.domain.cluster;

import dev.hearth.domain.problem.Problem;
import java.util.List;
import java.util.Map;

/**
 * The etcd snapshots found on the servers.
 *
 * @param all the snapshots, newest first
 * @param failedServers the servers that could not be queried, by name
 */
public record EtcdSnapshotListing(List<EtcdSnapshot> all, Map<String, Problem> failedServers) {
    public EtcdSnapshotListing {
        all = List.copyOf(all);
        failedServers = Map.copyOf(failedServers);
    }
}
