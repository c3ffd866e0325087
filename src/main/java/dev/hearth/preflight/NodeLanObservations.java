// SPDX-License-Identifier: Apache-2.0
package dev.hearth.preflight;

import dev.hearth.domain.cluster.NodeSpec;
import dev.hearth.domain.network.DhcpLease;
import dev.hearth.domain.network.DiscoveredDevice;
import dev.hearth.domain.network.Ipv4;
import dev.hearth.domain.network.NetworkScanResult;
import dev.hearth.node.NodeFacts;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * Extracts what a node knows about the LAN: its own address, its neighbours, and whether its address is a DHCP lease.
 */
final class NodeLanObservations {
    private NodeLanObservations() {}

    /**
     * Returns the node's observations.
     *
     * @param filter selects the addresses to include
     */
    static NetworkScanResult collect(NodeSpec node, NodeFacts facts, Predicate<Ipv4> filter, Instant surveyTime) {
        List<DiscoveredDevice> sightings = new ArrayList<>(facts.neighbors(surveyTime).stream()
                .filter(sighting -> filter.test(sighting.address()))
                .toList());
        facts.macOf(node.address())
                .filter(mac -> filter.test(node.address()))
                .ifPresent(mac ->
                        sightings.add(new DiscoveredDevice(node.address(), surveyTime, new TreeSet<>(), mac, "")));
        SortedMap<String, DhcpLease> leases = new TreeMap<>();
        facts.addresses().stream()
                .filter(assigned -> assigned.dynamic() && assigned.address().equals(node.address()))
                .forEach(assigned -> leases.put(
                        node.name(), new DhcpLease(assigned.address(), facts.dhcpServerOf(assigned.address()))));
        return NetworkScanResult.of(sightings)
                .merge(new NetworkScanResult(new TreeMap<>(), leases, new TreeMap<>(Map.of(node.name(), surveyTime))));
    }
}
