// SPDX-License-Identifier: Apache-2.0
package dev.hearth.domain.network;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.LongStream;

/**
 * Selects the IPs to scan: the whole subnet up to a /22, and otherwise the IPs near the planned and known addresses and
 * near this computer.
 */
public final class NetworkScanTargets {
    private static final int FULL_SCAN_MIN_PREFIX = 22;
    /**
     * The prefix length scanned around the workstation. It is the size of most LANs, and machines that were set up
     * together have nearby IPs.
     */
    private static final int WORKSTATION_PREFIX = 24;
    /** How many IPs are scanned on each side of a planned or known address range. */
    private static final int CLAIM_MARGIN = 16;
    /**
     * The maximum number of IPs scanned within one range, so that a large DHCP range does not flood the LAN with
     * probes.
     */
    private static final int MAX_PER_CLAIM = 256;

    private NetworkScanTargets() {}

    /** Returns whether every host of the subnet is scanned. */
    public static boolean coversWholeSubnet(Cidr subnet) {
        return subnet.prefix() >= FULL_SCAN_MIN_PREFIX;
    }

    /** Returns the IPs in ascending order, excluding the network and broadcast addresses and the scanning machine. */
    public static List<Ipv4> of(AddressClaims claims) {
        AddressRange hosts = claims.subnet().hosts();
        Set<Ipv4> targets = new TreeSet<>();
        if (coversWholeSubnet(claims.subnet())) {
            addRange(targets, hosts, hosts.first().bits(), hosts.last().bits());
        } else {
            for (AddressClaim claim : claims.list()) {
                long first = claim.addresses().first().bits();
                addRange(
                        targets,
                        hosts,
                        first - CLAIM_MARGIN,
                        Math.min(claim.addresses().last().bits(), first + MAX_PER_CLAIM) + CLAIM_MARGIN);
            }
            claims.of(AddressOwner.DESKTOP)
                    .map(workstation -> Cidr.containing(workstation.first(), WORKSTATION_PREFIX))
                    .ifPresent(near -> addRange(
                            targets, hosts, near.first().bits(), near.last().bits()));
        }
        claims.of(AddressOwner.DESKTOP).ifPresent(workstation -> targets.remove(workstation.first()));
        return List.copyOf(targets);
    }

    private static void addRange(Set<Ipv4> targets, AddressRange hosts, long first, long last) {
        LongStream.rangeClosed(
                        Math.max(first, hosts.first().bits()),
                        Math.min(last, hosts.last().bits()))
                .mapToObj(Ipv4::new)
                .forEach(targets::add);
    }
}
