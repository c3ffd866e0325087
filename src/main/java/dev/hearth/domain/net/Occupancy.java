// SPDX-License-Identifier: Apache-2.0
package dev.hearth.domain.net;

import java.time.Instant;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Who was seen on the LAN, by the desktop and by the nodes. Each sighting has its own age.
 *
 * @param leases addresses that machines have by DHCP, by node name; {@link #DESKTOP} for this computer
 * @param told when each of them last told how it came by its address, also those that have it otherwise
 */
public record Occupancy(
        SortedMap<Ipv4, Sighting> sightings, SortedMap<String, Lease> leases, SortedMap<String, Instant> told) {
    /** No node has such a name. */
    public static final String DESKTOP = "";

    public static final Occupancy NONE = new Occupancy(new TreeMap<>(), new TreeMap<>());
    private static final int SSH = 22;

    public Occupancy {
        sightings = Collections.unmodifiableSortedMap(new TreeMap<>(sightings));
        leases = Collections.unmodifiableSortedMap(new TreeMap<>(leases));
        told = Collections.unmodifiableSortedMap(new TreeMap<>(told));
    }

    public Occupancy(SortedMap<Ipv4, Sighting> sightings, SortedMap<String, Lease> leases) {
        this(sightings, leases, new TreeMap<>());
    }

    public static Occupancy of(Collection<Sighting> seen) {
        return NONE.with(new Occupancy(
                seen.stream()
                        .collect(
                                TreeMap::new,
                                (map, one) -> map.merge(one.address(), one, Sighting::with),
                                TreeMap::putAll),
                new TreeMap<>()));
    }

    /** Together with what others saw; of one address the younger counts. */
    public Occupancy with(Occupancy other) {
        SortedMap<Ipv4, Sighting> all = new TreeMap<>(sightings);
        other.sightings.forEach((address, sighting) -> all.merge(address, sighting, Sighting::with));
        SortedMap<String, Lease> given = new TreeMap<>(leases);
        given.keySet().removeAll(other.told.keySet());
        given.putAll(other.leases);
        SortedMap<String, Instant> asked = new TreeMap<>(told);
        asked.putAll(other.told);
        return new Occupancy(all, given, asked);
    }

    /** These were looked for just now: what is not in {@code found} has gone. */
    public Occupancy looked(Collection<Ipv4> targets, Occupancy found) {
        SortedMap<Ipv4, Sighting> rest = new TreeMap<>(sightings);
        rest.keySet()
                .removeAll(targets.stream()
                        .filter(target -> !found.sightings.containsKey(target))
                        .toList());
        return new Occupancy(rest, leases, told).with(found);
    }

    public Optional<Sighting> at(Ipv4 address) {
        return Optional.ofNullable(sightings.get(address));
    }

    public List<Sighting> in(AddressRange range) {
        return List.copyOf(sightings
                .subMap(
                        range.first(),
                        range.last().bits() == Ipv4.MAX
                                ? range.last()
                                : range.last().plus(1))
                .values());
    }

    /** Addresses from the router that are not among those which it is said to hand out, by node name. */
    public SortedMap<String, Lease> leasesOutside(AddressRange range) {
        SortedMap<String, Lease> outside = new TreeMap<>(leases);
        outside.values().removeIf(lease -> range.contains(lease.address()));
        return outside;
    }

    /** Machines that let in by SSH. */
    public List<Sighting> ssh() {
        return sightings.values().stream()
                .filter(sighting -> sighting.ports().contains(SSH))
                .toList();
    }
}
