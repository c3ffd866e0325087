// SPDX-License-Identifier: Apache-2.0
package dev.hearth.adapter.dns;

import java.net.InetSocketAddress;
import java.util.List;
import java.util.function.Supplier;
import org.xbill.DNS.ResolverConfig;

/**
 * The servers that DNS queries are sent to.
 *
 * @param port the port of every discovered name server
 * @param roots root server addresses, used if the resolvers report none
 * @param publicResolver the address of the first public resolver that cert-manager is configured with
 * @param resolvers supplies the workstation's current resolvers
 */
record DnsClientConfig(
        int port, List<String> roots, String publicResolver, Supplier<List<InetSocketAddress>> resolvers) {
    /** a, b, c, f, k and l.root-servers.net (iana.org/domains/root/servers). */
    private static final List<String> ROOT_SERVERS =
            List.of("198.41.0.4", "170.247.170.2", "192.33.4.12", "192.5.5.241", "193.0.14.129", "199.7.83.42");

    static DnsClientConfig forWorkstation() {
        return new DnsClientConfig(53, ROOT_SERVERS, "1.1.1.1", () -> {
            // Reload the resolver configuration each time, because a laptop moves between networks.
            ResolverConfig.refresh();
            return ResolverConfig.getCurrentConfig().servers();
        });
    }
}
