// SPDX-License-Identifier: Apache-2.0
package dev.hearth.preflight;

import dev.hearth.domain.network.Ipv4;
import dev.hearth.domain.platform.CertificateSource;
import dev.hearth.domain.platform.PlatformSpec;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.port.DnsLookup;
import dev.hearth.port.DnsLookup.NameServer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;

/**
 * Checks that the published host names resolve to the ingress IP on the workstation, and finds out why if they do not.
 */
public final class WildcardResolutionCheck {
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(2);
    private static final int MAX_PROPAGATION_POLLS = 45;
    /** A provider's anycast sites are not updated at once, so the resolver may briefly reach one without the record. */
    private static final int MAX_RESOLVER_POLLS = 5;

    private final DnsLookup lookup;
    private final DnsCredentialVerifier.Sleeper sleeper;
    private final PlatformSpec platform;
    private final Ipv4 address;

    public WildcardResolutionCheck(
            DnsLookup lookup, DnsCredentialVerifier.Sleeper sleeper, PlatformSpec platform, Ipv4 address) {
        this.lookup = platform.certificates() instanceof CertificateSource.Acme acme
                        && acme.dns01().dnsOverHttps()
                ? lookup.overHttps()
                : lookup;
        this.sleeper = sleeper;
        this.platform = platform;
        this.address = address;
    }

    /**
     * Waits until a new wildcard record is visible, or gives up silently. Resolving a host name before that would make
     * the resolver cache a negative answer.
     */
    public void awaitPropagation() throws InterruptedException {
        try {
            List<NameServer> servers = findServers();
            for (int i = 0; i < MAX_PROPAGATION_POLLS && !isPublished(servers); i++) {
                sleeper.sleep(POLL_INTERVAL);
            }
        } catch (ProblemException e) {
            // The name servers cannot be queried from here. The local resolver may still see the record.
        }
        for (int i = 0; i < MAX_RESOLVER_POLLS && !resolvesLocally(uncachedName()); i++) {
            sleeper.sleep(POLL_INTERVAL);
        }
    }

    /** Returns the problem of the first host that does not resolve to the ingress IP, or empty if all do. */
    public Optional<Problem> check(List<String> hosts) throws InterruptedException {
        for (String host : hosts) {
            List<Ipv4> found = lookup.resolveAddresses(host);
            if (!found.equals(List.of(address))) {
                return Optional.of(diagnose(host, found));
            }
        }
        return Optional.empty();
    }

    private Problem diagnose(String host, List<Ipv4> found) throws InterruptedException {
        Problem unresolved = problem(ProblemCode.DNS_NAME_UNRESOLVED)
                .withArg("host", host)
                .withArg("found", found.stream().map(Ipv4::toString).collect(Collectors.joining(", ")));
        if (found.isEmpty()) {
            unresolved = unresolved.withArg("code", "no-address");
        }
        // Some filters answer with 0.0.0.0 instead of dropping the address.
        boolean noAnswer = found.stream().allMatch(Ipv4.of("0.0.0.0")::equals);
        try {
            if (!noAnswer || platform.usesHomeDomain() || !isPublished(findServers())) {
                return unresolved;
            }
        } catch (ProblemException e) {
            return unresolved.withDetail(
                    (e.problem().code().id() + " " + e.problem().detail()).strip());
        }
        return resolvesLocally(uncachedName())
                ? problem(ProblemCode.DNS_NAME_CACHED).withArg("host", host)
                : problem(ProblemCode.DNS_REBIND_PROTECTION).withArg("domain", platform.domain());
    }

    private List<NameServer> findServers() throws ProblemException, InterruptedException {
        String domain = platform.domain();
        String secondLevel = domain.substring(domain.lastIndexOf('.', domain.lastIndexOf('.') - 1) + 1);
        return AuthoritativeServers.find(lookup, domain, secondLevel);
    }

    private boolean isPublished(List<NameServer> servers) throws ProblemException, InterruptedException {
        for (NameServer server : servers) {
            if (!lookup.queryAddresses(server, uncachedName()).contains(address)) {
                return false;
            }
        }
        return true;
    }

    private boolean resolvesLocally(String name) throws InterruptedException {
        return lookup.resolveAddresses(name).contains(address);
    }

    /** Returns a new name under the wildcard, for which no resolver can have a cached answer. */
    private String uncachedName() {
        return platform.host("hearth-" + UUID.randomUUID());
    }

    private Problem problem(ProblemCode code) {
        return Problem.warning(code, Map.of("name", platform.wildcard(), "address", address.toString()));
    }
}
