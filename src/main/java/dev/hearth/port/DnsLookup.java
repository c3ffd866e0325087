// SPDX-License-Identifier: Apache-2.0
package dev.hearth.port;

import dev.hearth.domain.network.Ipv4;
import dev.hearth.domain.problem.ProblemException;
import java.util.List;
import java.util.Optional;

/** DNS queries from the workstation, the computer that runs Hearth. */
public interface DnsLookup {
    /**
     * Returns the authoritative servers of a zone, found by following the delegations from its parents rather than from
     * a cache.
     *
     * @throws ProblemException DNS_UNREACHABLE; DNS_NOT_DELEGATED if no parent delegates the zone
     */
    List<NameServer> findAuthoritativeServers(String zone) throws ProblemException, InterruptedException;

    /**
     * Returns the TXT values that the server has for the name, without recursion. The list is empty if there are none.
     */
    List<String> queryTxt(NameServer server, String name) throws ProblemException, InterruptedException;

    /**
     * Returns the TXT values from the workstation's resolver, which may be cached. The list is empty if there are none
     * or the resolver does not respond.
     */
    List<String> resolveTxt(String name) throws InterruptedException;

    /**
     * Returns the CAA records that apply to a name (RFC 8659: those of the closest ancestor that has any), such as
     * {@code issue "letsencrypt.org"}.
     */
    List<String> findCaaRecords(String name) throws ProblemException, InterruptedException;

    /**
     * Returns whether a public resolver responds to queries for the zone from here. A home network may block all
     * resolvers except its own.
     */
    boolean isPublicResolverReachable(String zone) throws InterruptedException;

    /** Returns the target of the CNAME record that the public DNS has for the name, without a trailing dot. */
    Optional<String> findCname(String name) throws ProblemException, InterruptedException;

    /** Returns the IPv4 addresses that the server has for the name. */
    List<Ipv4> queryAddresses(NameServer server, String name) throws ProblemException, InterruptedException;

    /** Returns the IPv4 addresses that a browser on the workstation would get, including those from the hosts file. */
    List<Ipv4> resolveAddresses(String name) throws InterruptedException;

    /**
     * Returns a lookup that reaches the public DNS over HTTPS instead of port 53, or else through the workstation's
     * resolver. It reports that resolver in place of a zone's authoritative servers, so its answers may be cached.
     */
    DnsLookup overHttps();

    record NameServer(String name, Ipv4 address) {}
}
