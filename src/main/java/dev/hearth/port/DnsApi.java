// SPDX-License-Identifier: Apache-2.0
package dev.hearth.port;

import dev.hearth.domain.network.Ipv4;
import dev.hearth.domain.problem.ProblemException;
import java.util.List;
import java.util.Set;

/**
 * An account at a DNS provider. Any call may fail with DNS_CREDENTIAL_UNKNOWN, DNS_SECRET_WRONG,
 * DNS_CREDENTIAL_FORBIDDEN (naming the missing permission), DNS_CLOCK, DNS_THROTTLED (transient), DNS_UNREACHABLE
 * (transient), DNS_TLS or DNS_REJECTED (with the provider's message in the detail). RFC 2136 uses DNS_TSIG_* instead of
 * DNS_CREDENTIAL_*.
 */
public interface DnsApi extends AutoCloseable {
    /** The record types that determine a name's address. */
    Set<String> ADDRESS_TYPES = Set.of("A", "AAAA", "CNAME");

    /** The TTL of a created A record, in seconds. */
    int ADDRESS_TTL = 300;

    /**
     * Returns the longest public zone of the account that contains the name.
     *
     * @throws ProblemException also DNS_ZONE_MISSING, listing the existing zones
     */
    DnsZone findZone(String name) throws ProblemException, InterruptedException;

    /** Returns the TXT values that the provider stores for the name, which may differ from what name servers return. */
    List<String> listTxtRecords(DnsZone zone, String name) throws ProblemException, InterruptedException;

    /** Adds a TXT value and keeps the others for that name. The TTL is 60 s or the provider's minimum. */
    void addTxtRecord(DnsZone zone, String name, String value) throws ProblemException, InterruptedException;

    /** Removes a TXT value. A missing value is not an error. */
    void removeTxtRecord(DnsZone zone, String name, String value) throws ProblemException, InterruptedException;

    /** Returns the name's A, AAAA and CNAME records, such as {@code A 192.168.1.201}. */
    List<String> listAddressRecords(DnsZone zone, String name) throws ProblemException, InterruptedException;

    /** Creates an A record. It never changes or removes an existing record. */
    void createAddressRecord(DnsZone zone, String name, Ipv4 address) throws ProblemException, InterruptedException;

    @Override
    void close();

    /** @param name without a trailing dot */
    record DnsZone(String id, String name) {}
}
