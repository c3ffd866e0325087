// SPDX-License-Identifier: Apache-2.0
package dev.hearth.port;

import dev.hearth.domain.cluster.NodeSpec;
import dev.hearth.domain.net.Ipv4;
import dev.hearth.domain.net.Occupancy;
import java.util.List;
import java.util.function.IntConsumer;

/** Looks who is on the LAN: from the desktop, and from nodes that can be asked. */
@FunctionalInterface
public interface Sweep {
    /**
     * Knocks at a few ports and reads the desktop's table of neighbours; nothing is sent to those who answer. Then asks
     * the nodes whom they see, who may stand in another part of the network, and which addresses they have by DHCP:
     * only those that answer and that let in without a word to the user. Takes some seconds for 256 addresses.
     *
     * @param nodes as far as they are known
     * @param asked hears how many addresses are done, on other threads
     * @throws InterruptedException when it is stopped; nothing goes on then
     */
    Occupancy look(List<Ipv4> targets, List<NodeSpec> nodes, IntConsumer asked) throws InterruptedException;
}
