// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.network;

import dev.hearth.domain.net.AddressRange;
import dev.hearth.domain.net.Ipv4;
import dev.hearth.domain.net.Lease;
import dev.hearth.domain.net.Occupancy;
import dev.hearth.ui.fx.Icon;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** What the addresses that nodes and this computer have by DHCP tell of the router's settings. */
enum LeaseClue {
    /** Nobody told anything yet. */
    UNKNOWN(Icon.NOT_CHECKED, "h-muted"),
    /** None of those who told has its address by DHCP. */
    NONE(Icon.NOT_CHECKED, "h-muted"),
    /** This computer's own, which may change. */
    DESKTOP(Icon.INFO, "h-running"),
    /** Reserved, as it should be; or the router hands out more than was entered. */
    OUTSIDE(Icon.INFO, "h-running"),
    /** May be another one tomorrow. */
    INSIDE(Icon.WARNING, "h-warn"),
    /** Who hands out addresses is not the gateway. */
    ELSEWHERE(Icon.INFO, "h-running"),
    SEVERAL(Icon.WARNING, "h-warn");

    private final Icon icon;
    private final String style;

    LeaseClue(Icon icon, String style) {
        this.icon = icon;
        this.style = style;
    }

    /** @param range that the router is to hand out, and nothing else */
    static List<LeaseClue> of(Occupancy seen, AddressRange range, Optional<Ipv4> gateway) {
        if (seen.leases().isEmpty()) {
            return List.of(seen.told().isEmpty() ? UNKNOWN : NONE);
        }
        int outside = seen.leasesOutside(range).size();
        List<LeaseClue> clues = new ArrayList<>();
        boolean desktop = Optional.ofNullable(seen.leases().get(Occupancy.DESKTOP))
                .filter(lease -> range.contains(lease.address()))
                .isPresent();
        if (desktop) {
            clues.add(DESKTOP);
        }
        if (outside + (desktop ? 1 : 0) < seen.leases().size()) {
            clues.add(INSIDE);
        }
        if (outside > 0) {
            clues.add(OUTSIDE);
        }
        Set<Ipv4> servers = servers(seen);
        if (servers.size() > 1) {
            clues.add(SEVERAL);
        } else if (gateway.isPresent() && !servers.isEmpty() && !servers.contains(gateway.get())) {
            clues.add(ELSEWHERE);
        }
        return List.copyOf(clues);
    }

    static Set<Ipv4> servers(Occupancy seen) {
        return seen.leases().values().stream()
                .map(Lease::server)
                .flatMap(Optional::stream)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    Icon icon() {
        return icon;
    }

    String style() {
        return style;
    }

    /** As in text keys: {@code router.leases.<id>}. */
    String id() {
        return name().toLowerCase(Locale.ROOT);
    }
}
