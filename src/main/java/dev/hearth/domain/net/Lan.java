// SPDX-License-Identifier: Apache-2.0
package dev.hearth.domain.net;

import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * What is already there on the home network: what a plan must keep clear of.
 *
 * @param gateway the router; null while it is not known
 * @param dhcp the addresses that the router hands out; null when it hands out none
 * @param desktop the address of the machine that Hearth runs on; null when it is elsewhere
 * @param nodes address by node name
 * @param reserved what the user keeps for other machines; null for nothing
 */
public record Lan(
        Cidr subnet,
        @Nullable Ipv4 gateway,
        List<Ipv4> dnsServers,
        @Nullable AddressRange dhcp,
        @Nullable Ipv4 desktop,
        SortedMap<String, Ipv4> nodes,
        @Nullable AddressRange reserved) {

    private static final Cidr FRITZBOX = Cidr.of("192.168.178.0/24");

    public Lan {
        dnsServers = List.copyOf(dnsServers);
        nodes = Collections.unmodifiableSortedMap(new TreeMap<>(nodes));
    }

    /** One of which nothing is reserved. */
    public Lan(
            Cidr subnet,
            @Nullable Ipv4 gateway,
            List<Ipv4> dnsServers,
            @Nullable AddressRange dhcp,
            @Nullable Ipv4 desktop,
            SortedMap<String, Ipv4> nodes) {
        this(subnet, gateway, dnsServers, dhcp, desktop, nodes, null);
    }

    /**
     * What the router of such a subnet hands out as it comes from the factory. Only the FRITZ!Box has a subnet that
     * gives it away; what AVM's manuals say of it ("DHCP Server for IPv4", FRITZ!Box 7560) has been the same for all
     * models.
     */
    public static Optional<AddressRange> factoryDhcp(Cidr subnet) {
        return subnet.equals(FRITZBOX)
                ? Optional.of(AddressRange.of("192.168.178.20-192.168.178.200"))
                : Optional.empty();
    }

    /** The same LAN with the desktop at that address; null when it is elsewhere. */
    public Lan withDesktop(@Nullable Ipv4 address) {
        return new Lan(subnet, gateway, dnsServers, dhcp, address, nodes, reserved);
    }
}
