// SPDX-License-Identifier: Apache-2.0
package dev.hearth.domain.network;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearth.domain.PropertyTests;
import dev.hearth.domain.network.AddressOwner.Kind;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class AddressMapTest {
    /** The most specific kind comes first. */
    private static final List<Kind> DISPLAY_PRIORITY = List.of(
            Kind.NETWORK,
            Kind.BROADCAST,
            Kind.GATEWAY,
            Kind.NODE,
            Kind.VIP,
            Kind.TRAEFIK,
            Kind.DNS,
            Kind.DESKTOP,
            Kind.POOL,
            Kind.DHCP,
            Kind.RESERVED);

    @Test
    void mapsTypicalPlan() {
        AddressClaims claims = new AddressClaims(
                Cidr.of("192.168.5.0/24"),
                List.of(
                        AddressClaim.of(AddressOwner.GATEWAY, Ipv4.of("192.168.5.1")),
                        AddressClaim.of(AddressOwner.node("node1"), Ipv4.of("192.168.5.11")),
                        new AddressClaim(AddressOwner.DHCP, AddressRange.of("192.168.5.100-150")),
                        AddressClaim.of(AddressOwner.VIP, Ipv4.of("192.168.5.200")),
                        new AddressClaim(AddressOwner.POOL, AddressRange.of("192.168.5.201-220")),
                        AddressClaim.of(AddressOwner.TRAEFIK, Ipv4.of("192.168.5.201"))));
        AddressMap map = AddressMap.of(claims);
        assertEquals(256, map.size());
        assertEquals(
                List.of(
                        "0+1 network",
                        "1+1 gateway",
                        "2+9 ",
                        "11+1 node:node1",
                        "12+88 ",
                        "100+51 dhcp",
                        "151+49 ",
                        "200+1 vip",
                        "201+1 traefik",
                        "202+19 pool",
                        "221+34 ",
                        "255+1 broadcast"),
                map.segments().stream().map(AddressMapTest::describe).toList());
        assertEquals(List.of(AddressOwner.TRAEFIK, AddressOwner.POOL), map.owners(201));
        assertEquals(List.of(), map.owners(2));
        assertEquals(Ipv4.of("192.168.5.201"), map.address(201));
        assertEquals(Optional.of(201), map.cell(Ipv4.of("192.168.5.201")));
        assertEquals(Optional.empty(), map.cell(Ipv4.of("192.168.6.0")));
        assertEquals(Optional.empty(), map.cell(Ipv4.of("192.168.4.255")));
    }

    @Test
    void marksOnlyConflictingCells() {
        AddressMap map = AddressMap.of(new AddressClaims(
                Cidr.of("192.168.5.0/28"),
                List.of(
                        new AddressClaim(AddressOwner.POOL, AddressRange.of("192.168.5.4-8")),
                        new AddressClaim(AddressOwner.DHCP, AddressRange.of("192.168.5.7-17")),
                        AddressClaim.of(AddressOwner.VIP, Ipv4.of("192.168.5.2")))));
        assertEquals(
                List.of(
                        "0+1 network",
                        "1+1 ",
                        "2+1 vip",
                        "3+1 ",
                        "4+3 pool",
                        "7+2 pool!",
                        "9+6 dhcp",
                        "15+1 broadcast"),
                map.segments().stream().map(AddressMapTest::describe).toList());
    }

    @Test
    void slash31AndSlash32HaveNoNetworkAddress() {
        assertEquals(
                List.of("0+2 "),
                AddressMap.of(new AddressClaims(Cidr.of("192.168.5.8/31"), List.of())).segments().stream()
                        .map(AddressMapTest::describe)
                        .toList());
        assertEquals(
                1,
                AddressMap.of(new AddressClaims(Cidr.of("192.168.5.8/32"), List.of()))
                        .size());
    }

    @Test
    void rejectsOversizedSubnetAndInvalidCell() {
        AddressClaims large = new AddressClaims(Cidr.of("10.0.0.0/15"), List.of());
        assertThrows(IllegalArgumentException.class, () -> AddressMap.of(large));
        AddressMap map = AddressMap.of(new AddressClaims(Cidr.of("192.168.0.0/16"), List.of()));
        assertEquals(65_536, map.size());
        assertThrows(IndexOutOfBoundsException.class, () -> map.address(65_536));
        assertThrows(IndexOutOfBoundsException.class, () -> map.address(-1));
        assertThrows(IndexOutOfBoundsException.class, () -> map.owner(65_536));
    }

    @Test
    void matchesBruteForceLookup() {
        PropertyTests.forAll(150, random -> {
            AddressClaims claims = RandomLans.arbitraryClaims(random, 24);
            AddressMap map = AddressMap.of(claims);
            Set<Integer> marked = map.segments().stream()
                    .filter(AddressMap.Segment::conflict)
                    .flatMap(segment -> IntStream.range(segment.start(), segment.start() + segment.length())
                            .boxed())
                    .collect(Collectors.toSet());
            List<AddressClaim> all = Stream.concat(
                            claims.list().stream(),
                            Stream.of(
                                    AddressClaim.of(
                                            AddressOwner.NETWORK,
                                            claims.subnet().first()),
                                    AddressClaim.of(
                                            AddressOwner.BROADCAST,
                                            claims.subnet().last())))
                    .toList();
            for (int cell = 0; cell < map.size(); cell++) {
                Ipv4 address = claims.subnet().first().plus(cell);
                List<AddressOwner> owners = all.stream()
                        .filter(claim -> claim.addresses().contains(address))
                        .map(AddressClaim::owner)
                        .sorted(Comparator.<AddressOwner>comparingInt(owner -> DISPLAY_PRIORITY.indexOf(owner.kind()))
                                .thenComparing(AddressOwner::name))
                        .toList();
                assertEquals(owners.stream().findFirst(), map.owner(cell), address::toString);
                assertEquals(owners, map.owners(cell), address::toString);
                assertEquals(
                        claims.conflicts().stream()
                                .anyMatch(conflict -> conflict.addresses().contains(address)),
                        marked.contains(cell),
                        address::toString);
                assertEquals(address, map.address(cell));
                assertEquals(Optional.of(cell), map.cell(address));
            }
            assertEquals(claims.subnet(), map.subnet());
        });
    }

    @Test
    void segmentsMatchCells() {
        PropertyTests.forAll(200, random -> {
            AddressMap map = AddressMap.of(RandomLans.arbitraryClaims(random, 22));
            int next = 0;
            AddressMap.Segment previous = null;
            for (AddressMap.Segment segment : map.segments()) {
                assertEquals(next, segment.start());
                assertTrue(segment.length() > 0);
                for (int cell = segment.start(); cell < segment.start() + segment.length(); cell++) {
                    assertEquals(segment.owner(), map.owner(cell));
                }
                if (previous != null) {
                    assertNotEquals(
                            Map.entry(previous.owner(), previous.conflict()),
                            Map.entry(segment.owner(), segment.conflict()));
                }
                previous = segment;
                next = segment.start() + segment.length();
            }
            assertEquals(map.size(), next);
        });
    }

    @Test
    void everyLanOwnerKindHasDisplayPriority() {
        Map<Kind, Integer> priorities = new EnumMap<>(Kind.class);
        DISPLAY_PRIORITY.forEach(kind -> priorities.put(kind, DISPLAY_PRIORITY.indexOf(kind)));
        List<Kind> unranked = Stream.of(Kind.values())
                .filter(kind -> !priorities.containsKey(kind))
                .toList();
        assertEquals(List.of(Kind.SUBNET, Kind.PODS, Kind.SERVICES), unranked);
    }

    private static String describe(AddressMap.Segment segment) {
        return segment.start() + "+" + segment.length() + " "
                + segment.owner().map(AddressOwner::toString).orElse("") + (segment.conflict() ? "!" : "");
    }
}
