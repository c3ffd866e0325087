// SPDX-License-Identifier: Apache-2.0
package dev.hearth.node.remediation;

import dev.hearth.domain.cluster.ClusterSpec;
import dev.hearth.domain.cluster.NodeSpec;
import dev.hearth.domain.network.AddressPlan;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Generates the rules that let cluster traffic through a manually maintained firewall (iptables(8), nft(8)). Hearth
 * does not change such a firewall, so the user runs these commands.
 */
public final class ManualFirewallRules {
    private ManualFirewallRules() {}

    /**
     * Returns the commands for a node.
     *
     * @param chains the chains with a drop policy as the node's facts list them: {@code iptables}, or for example
     *     {@code inet filter input input} with the hook last
     */
    public static List<String> commands(ClusterSpec spec, NodeSpec node, List<String> chains) {
        List<FirewallOpening> required = FirewallOpening.requiredFor(spec, node);
        List<String> commands = new ArrayList<>();
        for (String chain : chains) {
            if (chain.equals("iptables")) {
                required.forEach(ingress -> protocols(ingress)
                        .map(protocol -> iptablesCommand(ingress, protocol))
                        .forEach(commands::add));
            } else if (chain.endsWith(" forward")) {
                Stream.of("saddr", "daddr")
                        .map(direction ->
                                nftInsertPrefix(chain) + "ip " + direction + " " + AddressPlan.PODS + " accept")
                        .forEach(commands::add);
            } else {
                required.forEach(ingress -> protocols(ingress)
                        .map(protocol -> nftInsertPrefix(chain) + nftRule(ingress, protocol))
                        .forEach(commands::add));
            }
        }
        return List.copyOf(commands);
    }

    /** Returns the protocols of a rule. A rule without ports needs no protocol. */
    private static Stream<String> protocols(FirewallOpening ingress) {
        return ingress.ports().isEmpty()
                ? Stream.of("")
                : ingress.protocol().map(Stream::of).orElse(Stream.of("tcp", "udp"));
    }

    private static String iptablesCommand(FirewallOpening ingress, String protocol) {
        return "iptables -I INPUT -s " + ingress.source()
                + ingress.ports()
                        .map(ports -> " -p " + protocol + " --dport " + ports)
                        .orElse("") + " -j ACCEPT";
    }

    private static String nftInsertPrefix(String chain) {
        return "nft insert rule " + chain.substring(0, chain.lastIndexOf(' ')) + " ";
    }

    private static String nftRule(FirewallOpening ingress, String protocol) {
        return "ip saddr " + ingress.source()
                + ingress.ports()
                        .map(ports -> " " + protocol + " dport " + ports.replace(':', '-'))
                        .orElse("") + " accept";
    }
}
