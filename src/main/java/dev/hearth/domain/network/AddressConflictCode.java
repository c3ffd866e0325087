// SPDX-License-Identifier: Apache-2.0
package dev.hearth.domain.network;

import dev.hearth.domain.message.EnumIds;

/** The type of an address conflict. */
public enum AddressConflictCode {
    /** Two different machines claim the same addresses. */
    OVERLAP,
    /** The first owner must be inside the subnet but is not. */
    OUTSIDE_SUBNET,
    /** The first owner claims the network address, which no host may use. */
    ON_NETWORK_ADDRESS,
    /** The first owner claims the broadcast address, which no host may use. */
    ON_BROADCAST_ADDRESS,
    /** The first owner is inside the k3s pod or Service network, so nodes would route its packets into the cluster. */
    CLUSTER_NETWORK,
    /** Traefik's IP is outside the pool. */
    TRAEFIK_OUTSIDE_POOL,
    /** The pool is smaller than {@link AddressPlan#minPoolSize}. */
    POOL_TOO_SMALL;

    /** Returns the id used in text keys and machine-readable output, such as {@code outside-subnet}. */
    public String id() {
        return EnumIds.of(this);
    }
}
