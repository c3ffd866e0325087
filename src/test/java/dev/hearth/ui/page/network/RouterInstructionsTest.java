// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.network;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearth.domain.network.AddressClaim;
import dev.hearth.domain.network.AddressClaims;
import dev.hearth.domain.network.AddressOwner;
import dev.hearth.domain.network.AddressRanges;
import dev.hearth.domain.network.Cidr;
import dev.hearth.domain.network.DhcpLease;
import dev.hearth.domain.network.Ipv4;
import dev.hearth.domain.network.NetworkScanResult;
import dev.hearth.i18n.Texts;
import dev.hearth.ui.testing.UiSamples;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class RouterInstructionsTest {
    private static final AddressRanges RANGE = AddressRanges.of("192.168.1.100-192.168.1.189");

    private final Texts texts = Texts.forLocale(Locale.ENGLISH);
    private final AddressClaims claims = new AddressClaims(
            Cidr.of("192.168.1.0/24"),
            List.of(
                    AddressClaim.of(AddressOwner.node("node1"), Ipv4.of("192.168.1.11")),
                    AddressClaim.of(AddressOwner.node("node3"), Ipv4.of("192.168.1.13"))));

    @ParameterizedTest
    @EnumSource
    void includesPlanAddressesForEveryRouter(RouterType router) {
        String text = new RouterInstructions(texts).format(router, RANGE, claims, UiSamples.occupancy());
        assertTrue(
                router == RouterType.OPENWRT || (text.contains("192.168.1.100") && text.contains("192.168.1.189")),
                text);
        assertTrue(text.contains("192.168.1.11") && text.contains("5a:91:d5:00:00:11") && text.contains("node1"), text);
        assertTrue(
                text.contains(
                        router == RouterType.OPENWRT
                                ? "# node3, 192.168.1.13: MAC address unknown"
                                : "MAC address of node3"),
                "the MAC address of node3 is unknown: " + text);
    }

    @Test
    void openWrtReservationIsIdempotent() {
        String text = new RouterInstructions(texts)
                .format(
                        RouterType.OPENWRT,
                        RANGE,
                        new AddressClaims(
                                Cidr.of("192.168.1.0/24"),
                                List.of(AddressClaim.of(AddressOwner.node("pi-1"), Ipv4.of("192.168.1.11")))),
                        UiSamples.occupancy());
        assertTrue(
                text.contains(
                        "uci set dhcp.hearth_pi_1=host && uci set dhcp.hearth_pi_1.name='pi-1' && uci set dhcp.hearth_pi_1.mac='5a:91:d5:00:00:11'"),
                text);
        assertFalse(text.contains("uci add"), text);
    }

    @Test
    void openWrtStartIsOffsetFromSubnet() {
        AddressClaims wide = new AddressClaims(Cidr.of("10.20.0.0/16"), List.of());
        String text = new RouterInstructions(texts)
                .format(RouterType.OPENWRT, AddressRanges.of("10.20.1.0-10.20.1.255"), wide, NetworkScanResult.NONE);
        assertEquals(
                List.of(
                        "uci set dhcp.lan.start='256'",
                        "uci set dhcp.lan.limit='256'",
                        "",
                        "uci commit dhcp",
                        "service dnsmasq restart"),
                text.lines().toList());
    }

    @Test
    void derivesHintsFromDhcpLeases() {
        Optional<Ipv4> gateway = Optional.of(Ipv4.of("192.168.1.1"));
        assertEquals(List.of(DhcpLeaseHint.UNKNOWN), hints(gateway, Map.of()));
        assertEquals(
                List.of(DhcpLeaseHint.NONE),
                DhcpLeaseHint.of(
                        new NetworkScanResult(
                                new TreeMap<>(), new TreeMap<>(), new TreeMap<>(Map.of("node1", UiSamples.NOW))),
                        RANGE,
                        gateway));
        assertEquals(
                List.of(DhcpLeaseHint.DESKTOP),
                hints(gateway, Map.of(NetworkScanResult.WORKSTATION, UiSamples.lease("192.168.1.150"))));
        assertEquals(List.of(DhcpLeaseHint.INSIDE), hints(gateway, Map.of("node1", UiSamples.lease("192.168.1.150"))));
        assertEquals(
                List.of(DhcpLeaseHint.INSIDE, DhcpLeaseHint.OUTSIDE),
                hints(
                        gateway,
                        Map.of("node1", UiSamples.lease("192.168.1.150"), "node2", UiSamples.lease("192.168.1.77"))));
        assertEquals(
                List.of(DhcpLeaseHint.OUTSIDE, DhcpLeaseHint.ELSEWHERE),
                hints(Optional.of(Ipv4.of("192.168.1.254")), Map.of("node2", UiSamples.lease("192.168.1.77"))));
        assertEquals(
                List.of(DhcpLeaseHint.OUTSIDE, DhcpLeaseHint.SEVERAL),
                hints(
                        gateway,
                        Map.of(
                                "node1",
                                UiSamples.lease("192.168.1.11"),
                                "node2",
                                new DhcpLease(Ipv4.of("192.168.1.12"), Optional.of(Ipv4.of("192.168.1.2"))),
                                "node3",
                                new DhcpLease(Ipv4.of("192.168.1.13"), Optional.empty()))));
    }

    private static List<DhcpLeaseHint> hints(Optional<Ipv4> gateway, Map<String, DhcpLease> leases) {
        return DhcpLeaseHint.of(new NetworkScanResult(new TreeMap<>(), new TreeMap<>(leases)), RANGE, gateway);
    }
}
