// SPDX-License-Identifier: Apache-2.0
package dev.hearth.domain.network;

import dev.hearth.domain.message.EnumIds;
import java.util.Comparator;

/**
 * The owner of an address or range. Owners are ordered so that, in a conflict, the first of the two is the one whose
 * address should be changed.
 *
 * @param name distinguishes owners of the same kind, by node name or DNS server IP; empty if the kind has only one
 *     owner
 */
public record AddressOwner(Kind kind, String name) implements Comparable<AddressOwner> {
    public static final AddressOwner VIP = new AddressOwner(Kind.VIP, "");
    public static final AddressOwner TRAEFIK = new AddressOwner(Kind.TRAEFIK, "");
    public static final AddressOwner POOL = new AddressOwner(Kind.POOL, "");
    public static final AddressOwner DHCP = new AddressOwner(Kind.DHCP, "");
    public static final AddressOwner RESERVED = new AddressOwner(Kind.RESERVED, "");
    public static final AddressOwner DESKTOP = new AddressOwner(Kind.DESKTOP, "");
    public static final AddressOwner GATEWAY = new AddressOwner(Kind.GATEWAY, "");
    public static final AddressOwner NETWORK = new AddressOwner(Kind.NETWORK, "");
    public static final AddressOwner BROADCAST = new AddressOwner(Kind.BROADCAST, "");
    public static final AddressOwner SUBNET = new AddressOwner(Kind.SUBNET, "");
    public static final AddressOwner PODS = new AddressOwner(Kind.PODS, "");
    public static final AddressOwner SERVICES = new AddressOwner(Kind.SERVICES, "");

    private static final Comparator<AddressOwner> ORDER =
            Comparator.comparing(AddressOwner::kind).thenComparing(AddressOwner::name);

    public static AddressOwner node(String name) {
        return new AddressOwner(Kind.NODE, name);
    }

    public static AddressOwner dns(Ipv4 server) {
        return new AddressOwner(Kind.DNS, server.toString());
    }

    @Override
    public int compareTo(AddressOwner other) {
        return ORDER.compare(this, other);
    }

    /** Returns a language-neutral form such as {@code vip} or {@code node:node1}. */
    @Override
    public String toString() {
        return name.isEmpty() ? kind.id() : kind.id() + ":" + name;
    }

    /**
     * The type of an owner. In a conflict, the kind that is declared first is the one whose address should be changed.
     */
    public enum Kind {
        /** The virtual IP of the Kubernetes API. */
        VIP,
        /** Traefik's IP, inside the pool. */
        TRAEFIK,
        /** The MetalLB address pool. */
        POOL,
        NODE,
        /** The router's DHCP range. */
        DHCP,
        /** The range reserved for machines with static IPs. */
        RESERVED,
        /** The machine that runs Hearth. */
        DESKTOP,
        DNS,
        GATEWAY,
        /** The network address, which no host may use. */
        NETWORK,
        /** The broadcast address, which no host may use. */
        BROADCAST,
        /** The LAN subnet itself. */
        SUBNET,
        /** The k3s pod network. */
        PODS,
        /** The k3s Service network. */
        SERVICES;

        /** Returns the id used in text keys, as in {@code owner.vip}. */
        public String id() {
            return EnumIds.of(this);
        }
    }
}
