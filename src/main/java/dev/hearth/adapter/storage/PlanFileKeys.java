// SPDX-License-Identifier: Apache-2.0
package dev.hearth.adapter.storage;

import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** The keys of a plan file, in the order in which they are written. docs/plan-file.md documents each of them. */
final class PlanFileKeys {
    /** The schema version that this Hearth reads and writes. */
    static final int SCHEMA = 1;

    static final List<String> ROOT = List.of(
            "schema",
            "name",
            "network",
            "ssh",
            "nodes",
            "scope",
            "certificates",
            "git",
            "recovery",
            "services",
            "argo-cd",
            "advanced",
            "accepted",
            "remediate");
    /** The name that the first release used for {@code remediate}. It is still read, but not written. */
    static final String REMEDIATE_ALIAS = "mend";

    static final List<String> ROOT_WITH_ALIASES =
            Stream.concat(ROOT.stream(), Stream.of(REMEDIATE_ALIAS)).toList();

    static final List<String> NETWORK =
            List.of("subnet", "gateway", "dns", "dhcp", "reserved", "vip", "pool", "traefik", "api-name");
    static final List<String> SSH = List.of("user", "port", "login", "key", "sudo", "jump");
    static final List<String> NODE = List.of("name", "host", "address", "role", "interface", "ssh", "adopted");
    static final List<String> ADVANCED =
            List.of("mirror", "releases", "order", "registries", "acme-staging", "acme-production", "acme-ca");
    static final List<String> CERTIFICATES = List.of(
            "domain", "email", "provider", "route53", "rfc2136", "acme-dns", "challenge-cname", "dns-over-https");
    static final List<String> ACME_DNS = List.of("server", "username");
    static final List<String> ROUTE53 = List.of("access-key-id", "zone", "region");
    static final List<String> RFC2136 = List.of("server", "key-name", "algorithm");
    static final List<String> GIT = List.of("kind", "place", "branch", "key", "user", "ca");
    static final List<String> RECOVERY = List.of("file", "kept-at", "restore");
    static final List<String> SERVICE = List.of("name", "address", "port", "scheme");
    static final List<String> ARGO_CD = List.of("high-availability");

    private PlanFileKeys() {}

    /** Returns the allowed key with the smallest Levenshtein distance, ignoring case. The first wins a tie. */
    static String closestMatch(String key, List<String> allowed) {
        return allowed.stream()
                .min(Comparator.comparingInt(other -> editDistance(key.toLowerCase(Locale.ROOT), other)))
                .orElseThrow();
    }

    private static int editDistance(String first, String second) {
        int[] row = new int[second.length() + 1];
        for (int j = 0; j <= second.length(); j++) {
            row[j] = j;
        }
        for (int i = 1; i <= first.length(); i++) {
            int diagonal = row[0];
            row[0] = i;
            for (int j = 1; j <= second.length(); j++) {
                int replaced = diagonal + (first.charAt(i - 1) == second.charAt(j - 1) ? 0 : 1);
                diagonal = row[j];
                row[j] = Math.min(replaced, 1 + Math.min(row[j], row[j - 1]));
            }
        }
        return row[second.length()];
    }
}
