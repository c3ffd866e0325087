// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.network;

import dev.hearth.domain.network.AddressClaims;
import dev.hearth.domain.network.AddressOwner;
import dev.hearth.domain.network.AddressRange;
import dev.hearth.domain.network.AddressRanges;
import dev.hearth.domain.network.DiscoveredDevice;
import dev.hearth.domain.network.Ipv4;
import dev.hearth.domain.network.NetworkScanResult;
import dev.hearth.i18n.Texts;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Generates router instructions for this plan: the DHCP range and a reservation for each node. */
record RouterInstructions(Texts texts) {
    /**
     * @param dhcpRanges the DHCP ranges that the router should use
     * @param occupancy provides the nodes' MAC addresses, where known
     */
    String format(RouterType router, AddressRanges dhcpRanges, AddressClaims claims, NetworkScanResult occupancy) {
        List<String> lines = new ArrayList<>();
        dhcpRanges.list().forEach(range -> lines.add(rangeLine(router, range, claims)));
        List<String> hosts = claims.list().stream()
                .filter(claim -> claim.owner().kind() == AddressOwner.Kind.NODE)
                .map(claim -> reservationLine(
                        router, claim.owner().name(), claim.addresses().first(), occupancy))
                .toList();
        if (!hosts.isEmpty()) {
            lines.add("");
            lines.add(texts.get("router." + router.id() + ".hosts"));
            lines.addAll(hosts);
        }
        if (router == RouterType.OPENWRT) {
            lines.add("");
            lines.add(texts.get("router.openwrt.end"));
        }
        return String.join("\n", lines);
    }

    private String rangeLine(RouterType router, AddressRange dhcpRange, AddressClaims claims) {
        Map<String, ?> numbers = Map.of(
                "first", dhcpRange.first(),
                "last", dhcpRange.last(),
                "count", dhcpRange.size(),
                "start", dhcpRange.first().bits() - claims.subnet().first().bits());
        return texts.get("router." + router.id() + ".range", numbers);
    }

    private String reservationLine(RouterType router, String name, Ipv4 address, NetworkScanResult occupancy) {
        Optional<String> mac =
                occupancy.findDevice(address).map(DiscoveredDevice::mac).filter(text -> !text.isEmpty());
        Map<String, String> values = Map.of(
                "name",
                name,
                "address",
                address.toString(),
                "mac",
                mac.orElseGet(() -> texts.get("router.mac", Map.of("name", name))),
                // A valid uci section name. It must be stable, because dnsmasq does not start if an address is reserved
                // twice.
                "section",
                "hearth_" + name.replace('-', '_'));
        String key = router != RouterType.OPENWRT
                ? "router.host"
                : mac.isPresent() ? "router.openwrt.host" : "router.openwrt.unknown-mac";
        return texts.get(key, values);
    }
}
