// SPDX-License-Identifier: Apache-2.0
package dev.hearth.node.remediation;

import dev.hearth.domain.cluster.ClusterSpec;
import dev.hearth.domain.cluster.NodeSpec;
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
     * @param chains the chains with a drop policy, as listed in the node's facts: {@code iptables}, {@code iptables
     *     forward}, the same with {@code iptables-legacy}, or an nftables family, table, chain and hook such as
     *     {@code inet filter input input}
     */
    public static List<String> commands(ClusterSpec spec, NodeSpec node, List<String> chains, FirewallPeers peers) {
        List<RequiredFirewallRule> required = RequiredFirewallRule.requiredFor(spec, node, peers);
        List<String> commands = new ArrayList<>();
        for (String chain : chains) {
            String program = chain.split(" ", 2)[0];
            if (chain.matches("iptables\\S*")) {
                required.forEach(ingress -> protocols(ingress)
                        .map(protocol -> program + iptablesArguments(ingress, protocol))
                        .forEach(commands::add));
            } else if (program.startsWith("iptables")) {
                Stream.of("-s", "-d")
                        .map(direction -> program + " -I FORWARD " + direction + " "
                                + spec.addresses().clusterNetworks().pods() + " -j ACCEPT")
                        .forEach(commands::add);
            } else if (chain.endsWith(" forward")) {
                Stream.of("saddr", "daddr")
                        .map(direction -> nftInsertPrefix(chain) + "ip " + direction + " "
                                + spec.addresses().clusterNetworks().pods() + " accept")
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
    private static Stream<String> protocols(RequiredFirewallRule ingress) {
        return ingress.ports().isEmpty()
                ? Stream.of("")
                : ingress.protocol().map(Stream::of).orElse(Stream.of("tcp", "udp"));
    }

    private static String iptablesArguments(RequiredFirewallRule ingress, String protocol) {
        return " -I INPUT -s " + ingress.source()
                + ingress.ports()
                        .map(ports -> " -p " + protocol + " --dport " + ports)
                        .orElse("") + " -j ACCEPT";
    }

    private static String nftInsertPrefix(String chain) {
        return "nft insert rule " + chain.substring(0, chain.lastIndexOf(' ')) + " ";
    }

    private static String nftRule(RequiredFirewallRule ingress, String protocol) {
        return "ip saddr " + ingress.source()
                + ingress.ports()
                        .map(ports -> " " + protocol + " dport " + ports.replace(':', '-'))
                        .orElse("") + " accept";
    }
}
