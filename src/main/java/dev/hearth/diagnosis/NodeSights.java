// SPDX-License-Identifier: Apache-2.0
package dev.hearth.diagnosis;

import dev.hearth.domain.cluster.NodeSpec;
import dev.hearth.domain.net.Ipv4;
import dev.hearth.domain.net.Lease;
import dev.hearth.domain.net.Occupancy;
import dev.hearth.domain.net.Sighting;
import dev.hearth.node.NodeFacts;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;

/** What a node knows of the LAN: itself, its neighbours, and whether it has its address by DHCP. */
final class NodeSights {
    private NodeSights() {}

    /** @param wanted which addresses are told of */
    static Occupancy of(NodeSpec node, NodeFacts facts, Predicate<Ipv4> wanted, Instant asked) {
        List<Sighting> sightings = new ArrayList<>(facts.neighbours(asked).stream()
                .filter(one -> wanted.test(one.address()))
                .toList());
        facts.macOf(node.address())
                .filter(mac -> wanted.test(node.address()))
                .ifPresent(mac -> sightings.add(new Sighting(node.address(), asked, new TreeSet<>(), mac, "")));
        SortedMap<String, Lease> leases = new TreeMap<>();
        facts.addresses().stream()
                .filter(own -> own.dynamic() && own.address().equals(node.address()))
                .forEach(own -> leases.put(node.name(), new Lease(own.address(), facts.leasedBy(own.address()))));
        return Occupancy.of(sightings)
                .with(new Occupancy(new TreeMap<>(), leases, new TreeMap<>(Map.of(node.name(), asked))));
    }
}
