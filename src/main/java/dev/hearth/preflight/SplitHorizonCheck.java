// SPDX-License-Identifier: Apache-2.0
package dev.hearth.preflight;

import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Detects split-horizon DNS, where Pi-hole, AdGuard or a router answers for the domain itself.
 *
 * <p>In that case, cert-manager's zone lookup and its self-check before a challenge never finish (docs/facts.md,
 * cert-manager: name servers).
 */
final class SplitHorizonCheck {
    private SplitHorizonCheck() {}

    /**
     * Returns a warning if the local resolver does not see the test record.
     *
     * @param value the value that all authoritative servers return
     * @param resolved the values from the workstation's resolver; a cached value from an earlier test is accepted too,
     *     because it also proves that the resolver queries the public DNS
     */
    static Optional<Problem> check(String name, String value, List<String> resolved) {
        if (resolved.stream()
                .anyMatch(text -> text.equals(value) || text.startsWith(DnsCredentialVerifier.TEST_RECORD_PREFIX))) {
            return Optional.empty();
        }
        String found = resolved.isEmpty() ? "-" : String.join(", ", resolved);
        return Optional.of(Problem.warning(
                ProblemCode.DNS_SPLIT_HORIZON, Map.of("name", name, "found", found, "required", value)));
    }
}
