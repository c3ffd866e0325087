// SPDX-License-Identifier: Apache-2.0
package dev.hearth.domain.network;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/** Generates realistic home networks and plans with typical mistakes. */
final class RandomLans {
    private static final List<Cidr> PRIVATE_RANGES = List.of(
            Cidr.of("192.168.0.0/16"), Cidr.of("172.16.0.0/12"), Cidr.of("10.44.0.0/14"), Cidr.of("10.128.0.0/9"));

    private RandomLans() {}

    static Ipv4 address(Random random, AddressRange range) {
        return range.first().plus(random.nextLong(range.size()));
    }

    static AddressRange range(Random random, AddressRange inside) {
        Ipv4 a = address(random, inside);
        Ipv4 b = random.nextBoolean()
                ? address(random, inside)
                : new Ipv4(Math.min(a.bits() + random.nextInt(30), inside.last().bits()));
        return a.compareTo(b) <= 0 ? new AddressRange(a, b) : new AddressRange(b, a);
    }

    static Cidr subnet(Random random, int minPrefix) {
        int prefix = minPrefix + random.nextInt(31 - minPrefix);
        return Cidr.containing(
                address(
                        random,
                        PRIVATE_RANGES
                                .get(random.nextInt(PRIVATE_RANGES.size()))
                                .range()),
                prefix);
    }

    /** Returns a valid LAN: machines have distinct IPs, and nodes are outside the DHCP range. */
    static Lan validLan(Random random, int minPrefix) {
        Cidr subnet = subnet(random, minPrefix);
        AddressRange hosts = subnet.hosts();
        AddressRanges dhcp = random.nextInt(3) == 0 ? null : AddressRanges.of(range(random, hosts));
        Set<Ipv4> taken = new HashSet<>();
        Ipv4 gateway = random.nextInt(4) == 0
                ? null
                : random.nextBoolean() ? hosts.first() : random.nextBoolean() ? hosts.last() : address(random, hosts);
        if (gateway != null) {
            taken.add(gateway);
        }
        List<Ipv4> dns = new ArrayList<>();
        if (gateway != null && random.nextBoolean()) {
            dns.add(gateway);
        }
        if (random.nextInt(3) == 0) {
            dns.add(random.nextBoolean() ? Ipv4.of("9.9.9.9") : address(random, hosts));
        }
        Ipv4 workstation = random.nextBoolean() ? null : address(random, hosts);
        SortedMap<String, Ipv4> nodes = new TreeMap<>();
        for (int i = random.nextInt(6); i > 0; i--) {
            Ipv4 address = address(random, hosts);
            if ((dhcp == null || !dhcp.contains(address)) && taken.add(address)) {
                nodes.put("node" + i, address);
            }
        }
        return new Lan(subnet, gateway, dns, dhcp, workstation, nodes);
    }

    /** Returns claims that may be invalid in any way: anywhere in or slightly outside the subnet, and overlapping. */
    static AddressClaims arbitraryClaims(Random random, int minPrefix) {
        Cidr subnet = random.nextInt(8) == 0
                ? Cidr.containing(Ipv4.of("10.4" + (1 + random.nextInt(3)) + ".255.200"), 24)
                : subnet(random, minPrefix);
        AddressRange extended =
                new AddressRange(subnet.first().plus(-3), subnet.last().plus(3));
        List<AddressClaim> list = new ArrayList<>();
        for (AddressOwner owner :
                List.of(AddressOwner.VIP, AddressOwner.TRAEFIK, AddressOwner.GATEWAY, AddressOwner.DESKTOP)) {
            if (random.nextInt(4) > 0) {
                list.add(AddressClaim.of(owner, address(random, extended)));
            }
        }
        for (AddressOwner owner : List.of(AddressOwner.POOL, AddressOwner.DHCP)) {
            if (random.nextInt(4) > 0) {
                list.add(new AddressClaim(owner, range(random, extended)));
            }
        }
        for (int i = random.nextInt(5); i > 0; i--) {
            list.add(AddressClaim.of(AddressOwner.node("node" + i), address(random, extended)));
        }
        Ipv4 dns = random.nextBoolean() ? Ipv4.of("10.43.0.10") : address(random, extended);
        list.add(AddressClaim.of(AddressOwner.dns(dns), dns));
        return new AddressClaims(subnet, list);
    }
}
