// SPDX-License-Identifier: Apache-2.0
package dev.hearth.node.mend;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Of the third node, an agent. That nftables 1.0.6 and iptables 1.8.9 take such lines was tried in a network namespace.
 */
class HandRulesTest {
    private static List<String> lines(String... chains) {
        return HandRules.lines(MendingTest.spec(), MendingTest.spec().nodes().getLast(), List.of(chains));
    }

    @Test
    void iptablesIsToldEachWayIn() {
        assertEquals(
                List.of(
                        "iptables -I INPUT -s 10.42.0.0/16 -j ACCEPT",
                        "iptables -I INPUT -s 10.43.0.0/16 -j ACCEPT",
                        "iptables -I INPUT -s 192.168.5.11 -p tcp --dport 10250 -j ACCEPT",
                        "iptables -I INPUT -s 192.168.5.11 -p udp --dport 8472 -j ACCEPT",
                        "iptables -I INPUT -s 192.168.5.11 -p tcp --dport 7946 -j ACCEPT",
                        "iptables -I INPUT -s 192.168.5.11 -p udp --dport 7946 -j ACCEPT"),
                lines("iptables").subList(0, 6));
        assertEquals(10, lines("iptables").size());
    }

    @Test
    void nftablesIsToldInTheOwnersOwnChainAndPodsPassThrough() {
        assertEquals(
                List.of(
                        "nft insert rule inet filter input ip saddr 10.42.0.0/16 accept",
                        "nft insert rule inet filter input ip saddr 10.43.0.0/16 accept",
                        "nft insert rule inet filter input ip saddr 192.168.5.11 tcp dport 10250 accept"),
                lines("inet filter input input").subList(0, 3));
        assertEquals(
                List.of(
                        "nft insert rule inet filter forward ip saddr 10.42.0.0/16 accept",
                        "nft insert rule inet filter forward ip daddr 10.42.0.0/16 accept"),
                lines("inet filter forward forward"));
        assertEquals(
                12,
                lines("inet filter input input", "inet filter forward forward").size());
    }

    @Test
    void aServerIsReachedByTheOthersEtcd() {
        List<String> server = HandRules.lines(
                MendingTest.spec(), MendingTest.spec().nodes().getFirst(), List.of("inet filter input input"));
        assertEquals(
                List.of("nft insert rule inet filter input ip saddr 192.168.5.12 tcp dport 2379-2380 accept"),
                server.stream().filter(line -> line.contains("2379")).toList());
    }
}
