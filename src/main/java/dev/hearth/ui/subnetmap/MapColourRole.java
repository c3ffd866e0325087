// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.subnetmap;

import dev.hearth.domain.message.EnumIds;
import dev.hearth.domain.network.AddressOwner;

/** The colour roles of the subnet map. Each has a CSS property {@code -hearth-map-<id>}. */
enum MapColourRole {
    FREE,
    NETWORK,
    GATEWAY,
    DNS,
    DESKTOP,
    NODE,
    DHCP,
    RESERVED,
    VIP,
    POOL,
    TRAEFIK,
    CONFLICT,
    IN_USE,
    ON_OWNER,
    ON_FREE,
    ON_DHCP,
    CURSOR;

    String cssProperty() {
        return "-hearth-map-" + EnumIds.of(this);
    }

    static MapColourRole of(AddressOwner.Kind kind) {
        return switch (kind) {
            case VIP -> VIP;
            case TRAEFIK -> TRAEFIK;
            case POOL -> POOL;
            case NODE -> NODE;
            case DHCP -> DHCP;
            case RESERVED -> RESERVED;
            case DESKTOP -> DESKTOP;
            case DNS -> DNS;
            case GATEWAY -> GATEWAY;
            case NETWORK, BROADCAST, SUBNET, PODS, SERVICES -> NETWORK;
        };
    }

    /** Returns the colour for text on this background. */
    MapColourRole foreground() {
        return this == FREE ? ON_FREE : this == DHCP ? ON_DHCP : ON_OWNER;
    }
}
