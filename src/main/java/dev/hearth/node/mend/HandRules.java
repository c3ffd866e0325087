// SPDX-License-Identifier: Apache-2.0
package dev.hearth.node.mend;

import dev.hearth.domain.cluster.ClusterSpec;
import dev.hearth.domain.cluster.NodeSpec;
import dev.hearth.domain.net.AddressPlan;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * What lets a cluster through a firewall that somebody keeps by hand. Hearth does not touch such a one: its owner
 * copies these lines (iptables(8), nft(8)).
 */
public final class HandRules {
    private HandRules() {}

    /**
     * @param chains that drop what no rule lets in, as the survey tells them: {@code iptables}, or {@code inet filter
     *     input input} with the hook last
     */
    public static List<String> lines(ClusterSpec spec, NodeSpec node, List<String> chains) {
        List<Opening> openings = Opening.of(spec, node);
        List<String> lines = new ArrayList<>();
        for (String chain : chains) {
            if (chain.equals("iptables")) {
                openings.forEach(opening -> protocols(opening)
                        .map(protocol -> iptables(opening, protocol))
                        .forEach(lines::add));
            } else if (chain.endsWith(" forward")) {
                Stream.of("saddr", "daddr")
                        .map(way -> nft(chain) + "ip " + way + " " + AddressPlan.PODS + " accept")
                        .forEach(lines::add);
            } else {
                openings.forEach(opening -> protocols(opening)
                        .map(protocol -> nft(chain) + nft(opening, protocol))
                        .forEach(lines::add));
            }
        }
        return List.copyOf(lines);
    }

    /** One that has no ports needs none either. */
    private static Stream<String> protocols(Opening opening) {
        return opening.ports().isEmpty()
                ? Stream.of("")
                : opening.protocol().map(Stream::of).orElse(Stream.of("tcp", "udp"));
    }

    private static String iptables(Opening opening, String protocol) {
        return "iptables -I INPUT -s " + opening.source()
                + opening.ports()
                        .map(ports -> " -p " + protocol + " --dport " + ports)
                        .orElse("") + " -j ACCEPT";
    }

    private static String nft(String chain) {
        return "nft insert rule " + chain.substring(0, chain.lastIndexOf(' ')) + " ";
    }

    private static String nft(Opening opening, String protocol) {
        return "ip saddr " + opening.source()
                + opening.ports()
                        .map(ports -> " " + protocol + " dport " + ports.replace(':', '-'))
                        .orElse("") + " accept";
    }
}
