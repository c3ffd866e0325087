// SPDX-License-Identifier: Apache-2.0
package dev.hearth.domain.network;

import java.util.List;

/**
 * The LAN addresses that a cluster reserves: the control-plane VIP, the LoadBalancer pool, and the ingress IP in that
 * pool.
 *
 * @param vip the virtual IP of the Kubernetes API, announced by kube-vip
 * @param pool the IPs that MetalLB assigns to Services
 * @param traefik the ingress IP, taken from the pool
 */
public record AddressPlan(Lan lan, Ipv4 vip, AddressRanges pool, Ipv4 traefik) {

    /** Creates a plan whose pool is a single range. */
    public AddressPlan(Lan lan, Ipv4 vip, AddressRange pool, Ipv4 traefik) {
        this(lan, vip, AddressRanges.of(pool), traefik);
    }

    /**
     * Returns the minimum pool size: one IP for Traefik and one for another Service. In a /29 or /30, where IPs are
     * scarce, Traefik's is enough.
     */
    public static int minPoolSize(Cidr subnet) {
        return subnet.prefix() >= 29 ? 1 : 2;
    }

    public ClusterNetworks clusterNetworks() {
        return lan.clusterNetworks();
    }

    /** Returns all conflicts, sorted, with each pair of ranges once. */
    public List<AddressConflict> conflicts() {
        return AddressClaims.of(this).conflicts();
    }
}
