// SPDX-License-Identifier: Apache-2.0
package dev.hearth.preflight;

import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Checks whether CAA records allow a CA to issue certificates for a domain and its wildcard (RFC 8659, 4.2 and 4.3).
 */
final class CaaRecords {
    private static final Pattern RECORD_PATTERN = Pattern.compile("(\\S+) \"([^\"]*)\"");

    private CaaRecords() {}

    /**
     * Returns a problem if the records do not allow the CA.
     *
     * @param records the records that apply to the domain, such as {@code issue "letsencrypt.org"}
     */
    static Optional<Problem> check(String domain, String authority, List<String> records) {
        List<String> domainIssuers = issuers("issue", records);
        List<String> wildcardIssuers = issuers("issuewild", records);
        boolean allowed = permits(domainIssuers, authority)
                && permits(wildcardIssuers.isEmpty() ? domainIssuers : wildcardIssuers, authority);
        return allowed
                ? Optional.empty()
                : Optional.of(Problem.blocking(
                        ProblemCode.DNS_CAA_FORBIDS,
                        Map.of("domain", domain, "authority", authority, "found", String.join(", ", records))));
    }

    /** Without a record, every CA may issue. The value {@code ";"} allows none. */
    private static boolean permits(List<String> issuers, String authority) {
        return issuers.isEmpty() || issuers.contains(authority);
    }

    private static List<String> issuers(String tag, List<String> records) {
        return records.stream()
                .map(RECORD_PATTERN::matcher)
                .filter(Matcher::matches)
                .filter(record -> record.group(1).equalsIgnoreCase(tag))
                .map(record -> record.group(2).replaceFirst(";.*", "").strip().toLowerCase(Locale.ROOT))
                .toList();
    }
}
