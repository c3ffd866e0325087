// SPDX-License-Identifier: Apache-2.0
package dev.hearth.adapter.dns;

import dev.hearth.domain.network.Ipv4;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.port.DnsLookup.NameServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.xbill.DNS.ARecord;
import org.xbill.DNS.Flags;
import org.xbill.DNS.Message;
import org.xbill.DNS.NSRecord;
import org.xbill.DNS.Name;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.Section;
import org.xbill.DNS.Type;

/** Follows delegations from the root to a name with non-recursive queries (RFC 1034, 5.3.3). */
record DelegationWalker(DnsClientConfig config, DnsClient client, SystemResolvers resolvers) {
    private static final int MAX_SERVERS_PER_ZONE = 4;

    /** A zone and its name servers. */
    record ZoneCut(Name zone, List<NameServer> servers) {}

    /** Returns the zones from the root down to the closest zone that contains the name. */
    List<ZoneCut> walk(Name name) throws ProblemException, InterruptedException {
        List<ZoneCut> path = new ArrayList<>(List.of(rootZone()));
        for (int labels = 2; labels <= name.labels(); labels++) {
            Name level = new Name(name, name.labels() - labels);
            Message response = query(path.getLast(), level, Type.NS);
            List<Name> names = nameServerNames(response, level);
            if (!names.isEmpty()) {
                path.add(new ZoneCut(level, resolveServers(level, names, response)));
            }
        }
        return path;
    }

    /** Queries the zone's servers in turn until one responds. */
    Message query(ZoneCut cut, Name name, int type) throws ProblemException, InterruptedException {
        String failure = "";
        for (NameServer server :
                cut.servers().stream().limit(MAX_SERVERS_PER_ZONE).toList()) {
            try {
                Message response = client.query(socketAddress(server), name, type, false);
                boolean usable = response.getRcode() == Rcode.NOERROR || response.getRcode() == Rcode.NXDOMAIN;
                // A response that is neither authoritative nor a referral comes from a router that intercepts port 53.
                // A negative answer from such a router does not prove that the name is missing.
                boolean authoritative = response.getHeader().getFlag(Flags.AA)
                        || !nameServerNames(response, name).isEmpty();
                if (usable && authoritative) {
                    return response;
                }
                failure = Rcode.string(response.getRcode()) + (usable ? ", without authority (AA)" : "");
            } catch (IOException e) {
                failure = String.valueOf(e.getMessage());
            }
        }
        throw DnsProviderProblems.unreachable(
                        cut.servers().stream()
                                .limit(MAX_SERVERS_PER_ZONE)
                                .map(NameServer::name)
                                .collect(Collectors.joining(", ")),
                        failure)
                .asException();
    }

    InetSocketAddress socketAddress(NameServer server) {
        return new InetSocketAddress(server.address().toString(), config.port());
    }

    /**
     * Returns the root servers that the workstation's resolvers report, so that a network with a private root works
     * too. The well-known root servers are the fallback.
     */
    private ZoneCut rootZone() throws InterruptedException {
        Optional<Message> response = resolvers.query(Name.root, Type.NS);
        List<NameServer> rootServers = new ArrayList<>();
        if (response.isPresent()) {
            for (Name name : nameServerNames(response.get(), Name.root).stream()
                    .limit(MAX_SERVERS_PER_ZONE)
                    .toList()) {
                resolveAddress(name, response.get())
                        .ifPresent(address ->
                                rootServers.add(new NameServer(DnsClient.withoutTrailingDot(name), address)));
            }
        }
        config.roots().forEach(address -> rootServers.add(new NameServer(address, Ipv4.of(address))));
        return new ZoneCut(Name.root, rootServers);
    }

    /**
     * Returns the NS names from the answer section if the server hosts the zone, or from the authority section if it
     * delegates it.
     */
    private static List<Name> nameServerNames(Message response, Name zone) {
        for (int section : new int[] {Section.ANSWER, Section.AUTHORITY}) {
            List<Name> names = response.getSection(section).stream()
                    .filter(record ->
                            record instanceof NSRecord && record.getName().equals(zone))
                    .map(record -> ((NSRecord) record).getTarget())
                    .sorted()
                    .toList();
            if (!names.isEmpty()) {
                return names;
            }
        }
        return List.of();
    }

    private List<NameServer> resolveServers(Name zone, List<Name> names, Message response)
            throws ProblemException, InterruptedException {
        List<NameServer> servers = new ArrayList<>();
        for (Name name : names) {
            resolveAddress(name, response)
                    .ifPresent(address -> servers.add(new NameServer(DnsClient.withoutTrailingDot(name), address)));
        }
        if (servers.isEmpty()) {
            throw DnsProviderProblems.unreachable(
                            names.stream().map(DnsClient::withoutTrailingDot).collect(Collectors.joining(", ")),
                            "no IPv4 address is known for any server of " + DnsClient.withoutTrailingDot(zone))
                    .asException();
        }
        return servers;
    }

    /** Returns the address from the glue records, or else from the resolvers. */
    private Optional<Ipv4> resolveAddress(Name name, Message response) throws InterruptedException {
        for (Record record : response.getSection(Section.ADDITIONAL)) {
            if (record instanceof ARecord glue && record.getName().equals(name)) {
                return Optional.of(Ipv4.of(glue.getAddress().getHostAddress()));
            }
        }
        return resolvers.resolveAddress(name);
    }
}
