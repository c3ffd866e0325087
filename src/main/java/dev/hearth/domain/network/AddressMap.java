// SPDX-License-Identifier: Apache-2.0
package dev.hearth.domain.network;

import dev.hearth.domain.network.AddressOwner.Kind;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * The model behind the UI's grid of IP addresses: the owner of each IP in a subnet, and whether it has a conflict. A
 * cell with several owners shows the most specific one: a single IP before a range, and an existing device before a
 * planned address. The map is built in one pass over the claims, so that even a /16 can be rebuilt while the user drags
 * an address range.
 */
public final class AddressMap {
    /** The prefix length of the largest supported subnet, which has 65,536 cells. */
    public static final int MIN_PREFIX = 16;

    private static final List<Kind> PAINT_ORDER = List.of(
            Kind.RESERVED,
            Kind.DHCP,
            Kind.POOL,
            Kind.DESKTOP,
            Kind.DNS,
            Kind.TRAEFIK,
            Kind.VIP,
            Kind.NODE,
            Kind.GATEWAY,
            Kind.BROADCAST,
            Kind.NETWORK);
    private static final int CONFLICT = 1 << 31;

    private final AddressClaims claims;
    /** The claims in painting order, bottom first. */
    private final List<AddressClaim> layers;
    /** For each cell, its index in {@link #layers} plus 1, or 0 if it is free. The sign bit marks a conflict. */
    private final int[] cells;

    private AddressMap(AddressClaims claims, Set<Ipv4> occupied) {
        this.claims = claims;
        this.layers = buildLayers(claims);
        this.cells = new int[Math.toIntExact(claims.subnet().size())];
        for (int layer = 0; layer < layers.size(); layer++) {
            paint(layers.get(layer).addresses(), layer + 1);
        }
        claims.conflicts().forEach(conflict -> markConflict(conflict.addresses()));
        occupied.forEach(address -> markConflict(AddressRange.single(address)));
    }

    /** @throws IllegalArgumentException if the subnet is larger than a /16 */
    public static AddressMap of(AddressClaims claims) {
        return of(claims, Set.of());
    }

    /**
     * Builds the map with additional conflicts.
     *
     * @param occupied the planned IPs that another device already uses
     */
    public static AddressMap of(AddressClaims claims, Set<Ipv4> occupied) {
        if (claims.subnet().prefix() < MIN_PREFIX) {
            throw new IllegalArgumentException(claims.subnet() + " is too large for a map");
        }
        return new AddressMap(claims, occupied);
    }

    /** Returns the number of cells, 1 to 65,536. */
    public int size() {
        return cells.length;
    }

    public Cidr subnet() {
        return claims.subnet();
    }

    /**
     * Returns the IP of a cell.
     *
     * @param cell from 0 to size - 1
     */
    public Ipv4 address(int cell) {
        return claims.subnet().first().plus(Objects.checkIndex(cell, cells.length));
    }

    /** Returns the cell of an IP, or empty if the IP is outside the subnet. */
    public Optional<Integer> cell(Ipv4 address) {
        return claims.subnet().contains(address)
                ? Optional.of((int) (address.bits() - claims.subnet().first().bits()))
                : Optional.empty();
    }

    /** Returns the owner that the cell shows, or empty if the IP is free. */
    public Optional<AddressOwner> owner(int cell) {
        return ownerOf(cells[cell]);
    }

    /** Returns all owners of the cell, starting with the one that is shown. */
    public List<AddressOwner> owners(int cell) {
        Ipv4 address = address(cell);
        return layers.reversed().stream()
                .filter(claim -> claim.addresses().contains(address))
                .map(AddressClaim::owner)
                .toList();
    }

    /** Returns the whole map as segments of adjacent, identical cells, which are faster to draw than single cells. */
    public List<Segment> segments() {
        List<Segment> segments = new ArrayList<>();
        int start = 0;
        for (int cell = 1; cell <= cells.length; cell++) {
            if (cell == cells.length || cells[cell] != cells[start]) {
                segments.add(new Segment(start, cell - start, ownerOf(cells[start]), cells[start] < 0));
                start = cell;
            }
        }
        return List.copyOf(segments);
    }

    /**
     * Adjacent cells with the same owner and conflict state.
     *
     * @param length the number of cells, at least 1
     */
    public record Segment(int start, int length, Optional<AddressOwner> owner, boolean conflict) {}

    private Optional<AddressOwner> ownerOf(int value) {
        int layer = value & ~CONFLICT;
        return layer == 0 ? Optional.empty() : Optional.of(layers.get(layer - 1).owner());
    }

    private void paint(AddressRange addresses, int value) {
        addresses
                .intersection(subnet().range())
                .ifPresent(inside -> Arrays.fill(cells, index(inside.first()), index(inside.last()) + 1, value));
    }

    private void markConflict(AddressRange addresses) {
        addresses.intersection(subnet().range()).ifPresent(inside -> {
            for (int cell = index(inside.first()); cell <= index(inside.last()); cell++) {
                cells[cell] |= CONFLICT;
            }
        });
    }

    private int index(Ipv4 address) {
        return (int) (address.bits() - subnet().first().bits());
    }

    private static List<AddressClaim> buildLayers(AddressClaims claims) {
        List<AddressClaim> layers = new ArrayList<>(claims.list());
        claims.subnet().broadcast().ifPresent(broadcast -> {
            layers.add(AddressClaim.of(AddressOwner.NETWORK, claims.subnet().first()));
            layers.add(AddressClaim.of(AddressOwner.BROADCAST, broadcast));
        });
        layers.sort(Comparator.<AddressClaim>comparingInt(
                        claim -> PAINT_ORDER.indexOf(claim.owner().kind()))
                .thenComparing(AddressClaim::owner, Comparator.reverseOrder()));
        return List.copyOf(layers);
    }
}
