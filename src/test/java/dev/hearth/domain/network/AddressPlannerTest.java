// SPDX-License-Identifier: Apache-2.0
package dev.hearth.domain.network;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearth.domain.PropertyTests;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class AddressPlannerTest {
    @ParameterizedTest
    @CsvSource({
        // Prefers .200, then the round numbers nearest the top.
        "192.168.5.0/24, 192.168.5.1, , 20, 192.168.5.200, 192.168.5.201-192.168.5.220",
        "192.168.5.0/24, , , 20, 192.168.5.200, 192.168.5.201-192.168.5.220",
        "192.168.5.0/24, 192.168.5.1, , 10, 192.168.5.200, 192.168.5.201-192.168.5.210",
        "192.168.5.0/24, 192.168.5.210, , 20, 192.168.5.230, 192.168.5.231-192.168.5.250",
        "192.168.5.0/24, 192.168.5.254, , 54, 192.168.5.190, 192.168.5.191-192.168.5.244",
        "192.168.5.0/24, , , 54, 192.168.5.200, 192.168.5.201-192.168.5.254",
        "192.168.5.0/24, 192.168.5.1, 192.168.5.100-192.168.5.254, 20, 192.168.5.70, 192.168.5.71-192.168.5.90",
        "192.168.5.0/24, 192.168.5.200, , 5, 192.168.5.240, 192.168.5.241-192.168.5.245",
        "192.168.5.0/24, 192.168.5.200, , 4, 192.168.5.250, 192.168.5.251-192.168.5.254",
        "192.168.5.0/24, 192.168.5.15, 192.168.5.16-192.168.5.254, 20, 192.168.5.1, 192.168.5.2-192.168.5.14",
        "192.168.5.0/24, 192.168.5.25, 192.168.5.26-192.168.5.254, 20, 192.168.5.4, 192.168.5.5-192.168.5.24",
        // A FRITZ!Box router with an unknown DHCP range. It assigns the IPs right after that range to its VPN clients.
        "192.168.178.0/24, 192.168.178.1, , 20, 192.168.178.230, 192.168.178.231-192.168.178.250",
        "192.168.178.0/24, 192.168.178.1, 192.168.178.20-192.168.178.200, 20, 192.168.178.230, 192.168.178.231-192.168.178.250",
        "192.168.178.0/24, 192.168.178.1, 192.168.178.20-192.168.178.99, 20, 192.168.178.200, 192.168.178.201-192.168.178.220",
        // Larger subnets use the highest /24 that has space.
        "192.168.0.0/16, 192.168.0.1, , 20, 192.168.255.200, 192.168.255.201-192.168.255.220",
        "192.168.0.0/16, 192.168.0.1, 192.168.255.0-192.168.255.255, 20, 192.168.254.200, 192.168.254.201-192.168.254.220",
        "10.0.0.0/22, 10.0.0.1, , 300, 10.0.2.210, 10.0.2.211-10.0.3.254",
        // Smaller subnets use at most a quarter of the hosts.
        "192.168.5.0/25, 192.168.5.1, , 20, 192.168.5.100, 192.168.5.101-192.168.5.120",
        "192.168.5.128/25, 192.168.5.129, , 20, 192.168.5.200, 192.168.5.201-192.168.5.220",
        "192.168.5.0/26, 192.168.5.1, , 20, 192.168.5.40, 192.168.5.41-192.168.5.55",
        "192.168.5.0/27, 192.168.5.1, , 20, 192.168.5.20, 192.168.5.21-192.168.5.27",
        "192.168.5.0/28, 192.168.5.1, , 20, 192.168.5.10, 192.168.5.11-192.168.5.13",
        "192.168.5.0/29, 192.168.5.1, , 20, 192.168.5.5, 192.168.5.6",
        "192.168.5.0/29, 192.168.5.6, , 20, 192.168.5.4, 192.168.5.5",
        "192.168.5.0/30, , , 20, 192.168.5.1, 192.168.5.2",
        // A requested size below the minimum.
        "192.168.5.0/24, , , 0, 192.168.5.200, 192.168.5.201-192.168.5.202",
        "192.168.5.0/24, , , -7, 192.168.5.200, 192.168.5.201-192.168.5.202"
    })
    void suggestsRoundAddressesNearTopOfSubnet(
            String subnet, String gateway, String dhcp, int size, String vip, String pool) {
        Lan lan = lan(subnet, gateway, dhcp);
        AddressRange block = AddressRange.of(pool);
        assertEquals(
                Optional.of(new AddressPlan(lan, Ipv4.of(vip), block, block.first())),
                AddressPlanner.suggest(lan, size));
    }

    @ParameterizedTest
    @CsvSource({
        "192.168.5.0/24, 192.168.5.1, 192.168.5.2-192.168.5.254",
        "192.168.5.0/24, 192.168.5.1, 192.168.5.4-192.168.5.254",
        "192.168.5.0/30, 192.168.5.1, ",
        "192.168.5.0/31, , ",
        "10.0.0.0/15, , ",
        "10.42.8.0/24, , ",
        "10.43.0.0/16, , "
    })
    void suggestsNothingForFullOrUnsupportedSubnet(String subnet, String gateway, String dhcp) {
        assertEquals(Optional.empty(), AddressPlanner.suggest(lan(subnet, gateway, dhcp), 20));
    }

    @Test
    void separatesPoolAndVipWhenNoBlockFitsBoth() {
        Lan lan = new Lan(
                Cidr.of("192.168.5.0/29"),
                Ipv4.of("192.168.5.2"),
                List.of(Ipv4.of("192.168.5.4")),
                null,
                Ipv4.of("192.168.5.6"),
                new TreeMap<>());
        assertEquals(
                Optional.of(new AddressPlan(
                        lan, Ipv4.of("192.168.5.3"), AddressRange.of("192.168.5.5"), Ipv4.of("192.168.5.5"))),
                AddressPlanner.suggest(lan, 20));
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 5, AddressPlanner.DEFAULT_POOL_SIZE, 200, 100_000})
    void suggestionNeverConflictsOnValidLan(int size) {
        int[] suggested = {0};
        PropertyTests.forAll(200, random -> {
            Lan lan = RandomLans.validLan(random, 16);
            assertEquals(List.of(), AddressClaims.of(lan).conflicts());
            AddressPlanner.suggest(lan, size).ifPresent(plan -> {
                suggested[0]++;
                assertEquals(List.of(), plan.conflicts());
                assertEquals(plan.pool().first(), plan.traefik());
                assertEquals(lan, plan.lan());
                assertTrue(AddressClaims.of(lan).list().stream()
                        .noneMatch(claim -> plan.pool().overlaps(claim.addresses())
                                || claim.addresses().contains(plan.vip())));
            });
        });
        assertTrue(suggested[0] > 100, () -> "too few suggestions for a meaningful test: " + suggested[0]);
    }

    @Test
    void suggestionAddsNoConflictsToInvalidLan() {
        PropertyTests.forAll(400, random -> {
            Lan clean = RandomLans.validLan(random, 20);
            SortedMap<String, Ipv4> nodes = new TreeMap<>(clean.nodes());
            nodes.put("wrong", RandomLans.address(random, clean.subnet().range()));
            nodes.put("same", nodes.get("wrong"));
            Lan lan = new Lan(
                    clean.subnet(), clean.gateway(), clean.dnsServers(), clean.dhcp(), clean.workstation(), nodes);
            AddressPlanner.suggest(lan, 20)
                    .ifPresent(plan -> assertEquals(AddressClaims.of(lan).conflicts(), plan.conflicts()));
        });
    }

    @Test
    void suggestionIsStableWhenUnrelatedNodeIsAdded() {
        int[] suggested = {0};
        PropertyTests.forAll(1_000, random -> {
            Lan lan = RandomLans.validLan(random, 16);
            int size = 1 + random.nextInt(30);
            Optional<AddressPlan> before = AddressPlanner.suggest(lan, size);
            Ipv4 address = RandomLans.address(random, lan.subnet().hosts());
            if (before.isPresent()
                    && !before.get().pool().contains(address)
                    && !before.get().vip().equals(address)) {
                suggested[0]++;
                SortedMap<String, Ipv4> nodes = new TreeMap<>(lan.nodes());
                nodes.put("later", address);
                AddressPlan after = AddressPlanner.suggest(
                                new Lan(
                                        lan.subnet(),
                                        lan.gateway(),
                                        lan.dnsServers(),
                                        lan.dhcp(),
                                        lan.workstation(),
                                        nodes),
                                size)
                        .orElseThrow();
                assertEquals(before.get().vip(), after.vip());
                assertEquals(before.get().pool(), after.pool());
            }
        });
        assertTrue(suggested[0] > 500, () -> "too few suggestions for a meaningful test: " + suggested[0]);
    }

    @Test
    void suggestsLargestPoolThatFits() {
        PropertyTests.forAll(600, random -> {
            Lan lan = RandomLans.validLan(random, 24);
            int requested = 1 + random.nextInt(40);
            long hosts = lan.subnet().hosts().size();
            long minSize = lan.subnet().prefix() > 28 ? 1 : 2;
            long maxSize = Math.max(minSize, lan.subnet().prefix() > 24 ? Math.min(requested, hosts / 4) : requested);
            AddressClaims claims = AddressClaims.of(lan);
            boolean[] free = new boolean[(int) hosts];
            for (int i = 0; i < hosts; i++) {
                Ipv4 address = lan.subnet().hosts().first().plus(i);
                free[i] = claims.list().stream()
                        .noneMatch(claim -> claim.addresses().contains(address));
            }
            long expected = LongStream.iterate(maxSize, size -> size >= minSize, size -> size - 1)
                    .filter(size -> hasSpace(free, size))
                    .findFirst()
                    .orElse(0);
            assertEquals(
                    expected,
                    AddressPlanner.suggest(lan, requested)
                            .map(plan -> plan.pool().size())
                            .orElse(0L),
                    lan::toString);
        });
    }

    @Test
    void placesVipNextToPoolWhenPossible() {
        PropertyTests.forAll(500, random -> {
            Lan lan = RandomLans.validLan(random, 20);
            AddressPlanner.suggest(lan, 8)
                    .filter(plan -> !plan.vip().plus(1).equals(plan.pool().first()))
                    .ifPresent(plan -> {
                        List<AddressRange> free = List.of(lan.subnet().hosts());
                        for (AddressClaim claim : AddressClaims.of(lan).list()) {
                            free = free.stream()
                                    .flatMap(range -> range.minus(claim.addresses()).stream())
                                    .toList();
                        }
                        assertTrue(
                                free.stream()
                                        .noneMatch(range ->
                                                range.size() > plan.pool().size()),
                                plan::toString);
                    });
        });
    }

    /** Returns whether there is one IP for the VIP and {@code size} adjacent IPs for the pool. */
    private static boolean hasSpace(boolean[] free, long size) {
        int run = 0;
        int best = 0;
        int all = 0;
        for (boolean isFree : free) {
            run = isFree ? run + 1 : 0;
            all += isFree ? 1 : 0;
            best = Math.max(best, run);
        }
        return best >= size && all > size;
    }

    private static Lan lan(String subnet, String gateway, String dhcp) {
        return new Lan(
                Cidr.of(subnet),
                gateway == null ? null : Ipv4.of(gateway),
                List.of(),
                dhcp == null ? null : AddressRanges.of(dhcp),
                null,
                new TreeMap<>(Map.of()));
    }
}
