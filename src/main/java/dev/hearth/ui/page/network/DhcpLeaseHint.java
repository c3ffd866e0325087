// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.network;

import dev.hearth.domain.message.EnumIds;
import dev.hearth.domain.network.AddressRanges;
import dev.hearth.domain.network.DhcpLease;
import dev.hearth.domain.network.Ipv4;
import dev.hearth.domain.network.NetworkScanResult;
import dev.hearth.ui.fx.Icon;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** What the DHCP leases of the nodes and this workstation indicate about the router's settings. */
enum DhcpLeaseHint {
    /** No host has reported yet. */
    UNKNOWN(Icon.NOT_CHECKED, "h-muted"),
    /** None of the reporting hosts uses DHCP. */
    NONE(Icon.NOT_CHECKED, "h-muted"),
    /** This workstation has a lease inside the DHCP range, so its address may change. */
    DESKTOP(Icon.INFO, "h-running"),
    /**
     * A lease is outside the DHCP range: either it is a reservation, as intended, or the router's range is larger than
     * the one entered.
     */
    OUTSIDE(Icon.INFO, "h-running"),
    /** A node has a lease inside the DHCP range, so its address may change. */
    INSIDE(Icon.WARNING, "h-warn"),
    /** The DHCP server is not the gateway. */
    ELSEWHERE(Icon.INFO, "h-running"),
    SEVERAL(Icon.WARNING, "h-warn");

    private final Icon icon;
    private final String style;

    DhcpLeaseHint(Icon icon, String style) {
        this.icon = icon;
        this.style = style;
    }

    /**
     * Returns the hints that apply.
     *
     * @param range the exact DHCP range that the router should use
     */
    static List<DhcpLeaseHint> of(NetworkScanResult occupancy, AddressRanges range, Optional<Ipv4> gateway) {
        if (occupancy.leases().isEmpty()) {
            return List.of(occupancy.leaseCheckedAt().isEmpty() ? UNKNOWN : NONE);
        }
        int outside = occupancy.leasesOutside(range).size();
        List<DhcpLeaseHint> hints = new ArrayList<>();
        boolean workstationInRange = Optional.ofNullable(occupancy.leases().get(NetworkScanResult.WORKSTATION))
                .filter(lease -> range.contains(lease.address()))
                .isPresent();
        if (workstationInRange) {
            hints.add(DESKTOP);
        }
        if (outside + (workstationInRange ? 1 : 0) < occupancy.leases().size()) {
            hints.add(INSIDE);
        }
        if (outside > 0) {
            hints.add(OUTSIDE);
        }
        Set<Ipv4> servers = dhcpServers(occupancy);
        if (servers.size() > 1) {
            hints.add(SEVERAL);
        } else if (gateway.isPresent() && !servers.isEmpty() && !servers.contains(gateway.get())) {
            hints.add(ELSEWHERE);
        }
        return List.copyOf(hints);
    }

    static Set<Ipv4> dhcpServers(NetworkScanResult occupancy) {
        return occupancy.leases().values().stream()
                .map(DhcpLease::server)
                .flatMap(Optional::stream)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    Icon icon() {
        return icon;
    }

    String style() {
        return style;
    }

    /** Returns the ID used in text keys: {@code router.leases.<id>}. */
    String id() {
        return EnumIds.of(this);
    }
}
