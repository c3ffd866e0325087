// SPDX-License-Identifier: Apache-2.0
package dev.hearth.port;

import dev.hearth.domain.problem.ProblemException;
import java.util.List;

/**
 * An account at a DNS provider. Any call may fail with DNS_CREDENTIAL_UNKNOWN, DNS_SECRET_WRONG,
 * DNS_CREDENTIAL_FORBIDDEN (naming the missing permission), DNS_CLOCK, DNS_THROTTLED (transient), DNS_UNREACHABLE
 * (transient), DNS_TLS or DNS_REJECTED (with the provider's message in the detail). RFC 2136 uses DNS_TSIG_* instead of
 * DNS_CREDENTIAL_*.
 */
public interface DnsApi extends AutoCloseable {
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

    @Override
    void close();

    /**
     * A DNS zone.
     *
     * @param name without a trailing dot
     */
    record DnsZone(String id, String name) {}
}
