// SPDX-License-Identifier: Apache-2.0
package dev.hearth.domain.network;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The address claims on a LAN, from a complete plan or from the valid part of a draft.
 *
 * @param list the claims sorted by owner. It excludes the network and broadcast addresses, the subnet and the k3s
 *     networks, which are derived from {@code subnet}
 */
public record AddressClaims(Cidr subnet, List<AddressClaim> list) {
    /**
     * Sorts the claims by owner.
     *
     * @throws IllegalArgumentException if an owner has more than one claim
     */
    public AddressClaims {
        list = List.copyOf(list.stream()
                .collect(Collectors.toMap(
                        AddressClaim::owner, Function.identity(), AddressClaims::rejectDuplicate, TreeMap::new))
                .values());
    }

    public static AddressClaims of(Lan lan) {
        List<AddressClaim> list = new ArrayList<>();
        if (lan.gateway() != null) {
            list.add(AddressClaim.of(AddressOwner.GATEWAY, lan.gateway()));
        }
        lan.dnsServers().stream()
                .distinct()
                .forEach(server -> list.add(AddressClaim.of(AddressOwner.dns(server), server)));
        if (lan.dhcp() != null) {
            list.add(new AddressClaim(AddressOwner.DHCP, lan.dhcp()));
        }
        if (lan.reserved() != null) {
            list.add(new AddressClaim(AddressOwner.RESERVED, lan.reserved()));
        }
        if (lan.workstation() != null) {
            list.add(AddressClaim.of(AddressOwner.DESKTOP, lan.workstation()));
        }
        lan.nodes().forEach((name, address) -> list.add(AddressClaim.of(AddressOwner.node(name), address)));
        return new AddressClaims(lan.subnet(), list);
    }

    public static AddressClaims of(AddressPlan plan) {
        return of(plan.lan())
                .withClaim(AddressOwner.VIP, AddressRange.single(plan.vip()))
                .withClaim(AddressOwner.POOL, plan.pool())
                .withClaim(AddressOwner.TRAEFIK, AddressRange.single(plan.traefik()));
    }

    /** Returns a copy with an additional claim. */
    public AddressClaims withClaim(AddressOwner owner, AddressRange addresses) {
        return new AddressClaims(
                subnet,
                Stream.concat(list.stream(), Stream.of(new AddressClaim(owner, addresses)))
                        .toList());
    }

    public Optional<AddressRange> of(AddressOwner owner) {
        return list.stream()
                .filter(claim -> claim.owner().equals(owner))
                .map(AddressClaim::addresses)
                .findFirst();
    }

    /** Returns all conflicts, sorted, with each pair of owners once. */
    public List<AddressConflict> conflicts() {
        return AddressConflictDetector.detect(this);
    }

    private static AddressClaim rejectDuplicate(AddressClaim first, AddressClaim second) {
        throw new IllegalArgumentException(
                first.owner() + " has both " + first.addresses() + " and " + second.addresses());
    }
}
