// SPDX-License-Identifier: Apache-2.0
package dev.hearth.domain.cluster;

/**
 * The quorum and fault tolerance of an etcd cluster (etcd documentation, "Fault tolerance").
 *
 * @param servers the number of voting members, 0 or more
 */
public record Quorum(int servers) {
    public Quorum {
        if (servers < 0) {
            throw new IllegalArgumentException("servers: " + servers);
        }
    }

    /** Returns how many members must be up for the API to accept writes. */
    public int majority() {
        return servers / 2 + 1;
    }

    /** Returns how many members may fail at the same time. */
    public int faultTolerance() {
        return servers == 0 ? 0 : (servers - 1) / 2;
    }

    /**
     * Returns how many of the healthy members may fail before the API stops accepting writes. The result is negative if
     * quorum is already lost.
     */
    public int remainingFaultTolerance(int healthyMembers) {
        return healthyMembers - majority();
    }

    /** Returns whether there are at least three members, the minimum that survives the loss of a machine. */
    public boolean isHighlyAvailable() {
        return faultTolerance() > 0;
    }
}
