// SPDX-License-Identifier: Apache-2.0
package dev.hearth.adapter.dns;

import dev.hearth.adapter.dns.DelegationWalker.ZoneCut;
import dev.hearth.domain.network.Ipv4;
import dev.hearth.domain.platform.Dns01Options;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.port.DnsLookup;
import dev.hearth.port.DnsLookup.NameServer;
import java.io.IOException;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.xbill.DNS.CAARecord;
import org.xbill.DNS.CNAMERecord;
import org.xbill.DNS.Flags;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Section;
import org.xbill.DNS.Type;

/** Queries name servers from the workstation with the dnsjava library. */
public final class DnsJavaLookup implements DnsLookup {
    private final DnsClient client;
    private final SystemResolvers resolvers;
    private final DelegationWalker delegationWalker;
    private final InetSocketAddress publicResolver;
    private final List<URI> httpsResolvers;

    public DnsJavaLookup() {
        this(
                DnsClientConfig.forWorkstation(),
                Duration.ofSeconds(3),
                Dns01Options.HTTPS_RESOLVERS.stream().map(URI::create).toList());
    }

    /** Creates an instance with custom servers, for tests. */
    DnsJavaLookup(DnsClientConfig config, Duration timeout, List<URI> httpsResolvers) {
        this.httpsResolvers = List.copyOf(httpsResolvers);
        this.client = new DnsClient(timeout);
        this.resolvers = new SystemResolvers(config, client);
        this.delegationWalker = new DelegationWalker(config, client, resolvers);
        this.publicResolver = new InetSocketAddress(config.publicResolver(), config.port());
    }

    @Override
    public List<NameServer> findAuthoritativeServers(String zone) throws ProblemException, InterruptedException {
        Name name = DnsClient.parseName(zone);
        ZoneCut closest = delegationWalker.walk(name).getLast();
        if (!closest.zone().equals(name)) {
            throw Problem.blocking(ProblemCode.DNS_NOT_DELEGATED)
                    .withArg("zone", zone)
                    .withArg("found", DnsClient.withoutTrailingDot(closest.zone()))
                    .asException();
        }
        return closest.servers();
    }

    @Override
    public List<String> queryTxt(NameServer server, String name) throws ProblemException, InterruptedException {
        return Rfc2136Api.txtValues(queryAuthoritative(server, name, Type.TXT));
    }

    @Override
    public List<Ipv4> queryAddresses(NameServer server, String name) throws ProblemException, InterruptedException {
        return SystemResolvers.addresses(queryAuthoritative(server, name, Type.A), Section.ANSWER);
    }

    private Message queryAuthoritative(NameServer server, String name, int type)
            throws ProblemException, InterruptedException {
        Message response;
        try {
            response = client.query(delegationWalker.socketAddress(server), DnsClient.parseName(name), type, false);
        } catch (IOException e) {
            throw DnsProviderProblems.failed(server.name(), e);
        }
        boolean usable = response.getRcode() == Rcode.NOERROR || response.getRcode() == Rcode.NXDOMAIN;
        if (!usable || !response.getHeader().getFlag(Flags.AA)) {
            // A non-authoritative response comes from a router that intercepts port 53, or from a server that does not
            // host the zone.
            throw DnsProviderProblems.unreachable(
                            server.name(),
                            Rcode.string(response.getRcode()) + (usable ? ", without authority (AA)" : ""))
                    .asException();
        }
        return response;
    }

    @Override
    public Optional<String> findCname(String name) throws ProblemException, InterruptedException {
        Name fullName = DnsClient.parseName(name);
        return cnameTarget(
                delegationWalker.query(delegationWalker.walk(fullName).getLast(), fullName, Type.CNAME), fullName);
    }

    static Optional<String> cnameTarget(Message response, Name name) {
        return response.getSection(Section.ANSWER).stream()
                .filter(record ->
                        record instanceof CNAMERecord && record.getName().equals(name))
                .map(record -> DnsClient.withoutTrailingDot(
                        ((CNAMERecord) record).getTarget().canonicalize()))
                .findFirst();
    }

    @Override
    public List<Ipv4> resolveAddresses(String name) {
        try {
            return Stream.of(InetAddress.getAllByName(name))
                    .filter(Inet4Address.class::isInstance)
                    .map(address -> Ipv4.of(address.getHostAddress()))
                    .distinct()
                    .toList();
        } catch (UnknownHostException e) {
            return List.of();
        }
    }

    @Override
    public DnsLookup overHttps() {
        return new DnsOverHttpsLookup(httpsResolvers, this, resolvers);
    }

    @Override
    public List<String> resolveTxt(String name) throws InterruptedException {
        return resolvers
                .query(DnsClient.parseName(name), Type.TXT)
                .map(Rfc2136Api::txtValues)
                .orElse(List.of());
    }

    @Override
    public boolean isPublicResolverReachable(String zone) throws InterruptedException {
        try {
            return client.query(publicResolver, DnsClient.parseName(zone), Type.SOA, true)
                            .getRcode()
                    == Rcode.NOERROR;
        } catch (IOException e) {
            return false;
        }
    }

    @Override
    public List<String> findCaaRecords(String name) throws ProblemException, InterruptedException {
        Name fullName = DnsClient.parseName(name.replaceFirst("^\\*\\.", ""));
        List<ZoneCut> path = delegationWalker.walk(fullName);
        for (Name level = fullName; level.labels() > 1; level = new Name(level, 1)) {
            List<String> found = caaRecordsAt(level, path);
            if (!found.isEmpty()) {
                return found;
            }
        }
        return List.of();
    }

    /**
     * Returns the CAA records at one name. The workstation's resolvers follow a CNAME, as in any other lookup (RFC
     * 8659, section 3).
     */
    private List<String> caaRecordsAt(Name level, List<ZoneCut> path) throws ProblemException, InterruptedException {
        ZoneCut closest = path.stream()
                .filter(cut -> level.subdomain(cut.zone()))
                .reduce((above, below) -> below)
                .orElseThrow();
        Message response = delegationWalker.query(closest, level, Type.CAA);
        boolean alias = response.getSection(Section.ANSWER).stream().anyMatch(CNAMERecord.class::isInstance);
        return caaValues(alias ? resolvers.query(level, Type.CAA).orElse(response) : response);
    }

    static List<String> caaValues(Message response) {
        return response.getSection(Section.ANSWER).stream()
                .filter(CAARecord.class::isInstance)
                .map(CAARecord.class::cast)
                .map(record -> record.getTag() + " \"" + record.getValue() + "\"")
                .toList();
    }
}
