// SPDX-License-Identifier: Apache-2.0
package dev.hearth.preflight;

import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.port.DnsLookup;
import dev.hearth.port.DnsLookup.NameServer;
import java.util.List;

/** Finds the name servers for a name that may not be a zone of its own. */
final class AuthoritativeServers {
    private AuthoritativeServers() {}

    /**
     * Returns the servers of the closest zone that contains the name.
     *
     * @param highestZone the name itself or one of its parents, above which the search does not continue
     */
    static List<NameServer> find(DnsLookup lookup, String name, String highestZone)
            throws ProblemException, InterruptedException {
        for (String candidate = name; ; candidate = candidate.substring(candidate.indexOf('.') + 1)) {
            try {
                return lookup.findAuthoritativeServers(candidate);
            } catch (ProblemException e) {
                if (e.problem().code() != ProblemCode.DNS_NOT_DELEGATED || candidate.equals(highestZone)) {
                    throw e;
                }
            }
        }
    }
}
