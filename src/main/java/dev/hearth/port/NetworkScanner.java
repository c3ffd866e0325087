// SPDX-License-Identifier: Apache-2.0
package dev.hearth.port;

import dev.hearth.domain.cluster.NodeSpec;
import dev.hearth.domain.network.Ipv4;
import dev.hearth.domain.network.NetworkScanResult;
import java.util.List;
import java.util.function.IntConsumer;

/** Discovers the devices on the LAN, from the workstation and from reachable nodes. */
@FunctionalInterface
public interface NetworkScanner {
    /**
     * Probes a few ports without sending any data and reads the workstation's ARP table. It then asks the nodes, which
     * may be in another network segment, for their neighbors and DHCP leases, but only nodes that respond and can be
     * logged in to without prompting the user. It takes a few seconds for 256 IPs.
     *
     * @param nodes the nodes that are known so far
     * @param progress receives the number of scanned IPs, on other threads
     * @throws InterruptedException if the scan is cancelled; no work continues afterwards
     */
    NetworkScanResult scan(List<Ipv4> targets, List<NodeSpec> nodes, IntConsumer progress) throws InterruptedException;
}
