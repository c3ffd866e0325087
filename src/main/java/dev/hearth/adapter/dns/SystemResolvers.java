// SPDX-License-Identifier: Apache-2.0
package dev.hearth.adapter.dns;

import dev.hearth.domain.network.Ipv4;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;
import org.xbill.DNS.ARecord;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Section;
import org.xbill.DNS.Type;

/** Queries the workstation's configured resolvers in turn until one responds. */
record SystemResolvers(DnsClientConfig config, DnsClient client) {
    /** Returns the first usable response, or empty if there is none. NXDOMAIN counts as usable. */
    Optional<Message> query(Name name, int type) throws InterruptedException {
        for (InetSocketAddress server : config.resolvers().get()) {
            try {
                Message response = client.query(server, name, type, true);
                if (response.getRcode() == Rcode.NOERROR || response.getRcode() == Rcode.NXDOMAIN) {
                    return Optional.of(response);
                }
            } catch (IOException e) {
                // Try the next resolver.
            }
        }
        return Optional.empty();
    }

    Optional<Ipv4> resolveAddress(Name name) throws InterruptedException {
        return query(name, Type.A)
                .flatMap(
                        response -> addresses(response, Section.ANSWER).stream().findFirst());
    }

    static List<Ipv4> addresses(Message response, int section) {
        return response.getSection(section).stream()
                .filter(ARecord.class::isInstance)
                .map(record -> Ipv4.of(((ARecord) record).getAddress().getHostAddress()))
                .toList();
    }
}
