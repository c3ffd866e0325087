// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.certificates;

import dev.hearth.domain.cluster.ClusterDraft.Certificates;
import dev.hearth.domain.platform.DnsProvider;
import dev.hearth.domain.platform.TokenDnsProviders;
import java.util.List;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The selectable DNS-01 providers (and the private CA), each with the URL at which a credential is created and its
 * minimum permissions.
 */
final class DnsProviderOption {
    private static final Pattern ZONE_ID = Pattern.compile("Z[A-Z0-9]{1,31}");
    private static final Pattern KEY_NAME = Pattern.compile("[A-Za-z0-9_][A-Za-z0-9_.-]*");

    static final DnsProviderOption PRIVATE_CA = new DnsProviderOption("private-ca", "", certificates -> "");
    static final DnsProviderOption ROUTE53 = new DnsProviderOption(
            DnsProvider.Route53.ID,
            DnsProvider.Route53.CREDENTIALS_URL,
            certificates -> route53Policy(certificates.route53().zone().strip()));
    static final DnsProviderOption RFC2136 = new DnsProviderOption(
            DnsProvider.Rfc2136.ID,
            "https://bind9.readthedocs.io/en/latest/chapter6.html#dynamic-update",
            certificates -> "update-policy {\n    grant " + keyName(certificates) + " zonesub TXT;\n};");
    static final DnsProviderOption ACME_DNS =
            new DnsProviderOption(DnsProvider.AcmeDns.ID, "https://github.com/joohoi/acme-dns", certificates -> "");

    /** All options in display order. There are no other instances, so options can be compared by identity. */
    static final List<DnsProviderOption> ALL = Stream.of(
                    Stream.of(PRIVATE_CA, ROUTE53),
                    TokenDnsProviders.ALL.stream().map(DnsProviderOption::forTokenProvider),
                    Stream.of(RFC2136, ACME_DNS))
            .flatMap(Function.identity())
            .toList();

    private final String id;
    private final String credentialUrl;
    private final Function<Certificates, String> permissions;

    private DnsProviderOption(String id, String credentialUrl, Function<Certificates, String> permissions) {
        this.id = id;
        this.credentialUrl = credentialUrl;
        this.permissions = permissions;
    }

    private static DnsProviderOption forTokenProvider(DnsProvider.TokenProvider provider) {
        return new DnsProviderOption(
                provider.id(),
                provider.newTokenUrl(),
                certificates -> provider.minimumPermissions(orDefault(
                        certificates.dns01().challengeCname(), orDefault(certificates.domain(), "your zone"))));
    }

    /** Returns the provider named in the draft, or the private CA if the name is not recognized. */
    static DnsProviderOption of(Certificates certificates) {
        return ALL.stream()
                .filter(option -> option.id.equals(certificates.provider().strip()))
                .findFirst()
                .orElse(PRIVATE_CA);
    }

    String id() {
        return id;
    }

    /** Returns the URL at which a credential is created or documented, or an empty string if none is needed. */
    String credentialUrl() {
        return credentialUrl;
    }

    /** Returns the least-privilege permissions to paste at the provider, or an empty string if there are none. */
    String minimumPermissions(Certificates certificates) {
        return permissions.apply(certificates);
    }

    /**
     * Returns an IAM policy that allows exactly the calls made by Hearth and cert-manager's solver
     * (cert-manager.io/docs/configuration/acme/dns01/route53), for TXT records only. If the hosted zone ID is known,
     * the permission to look up zones by name is omitted.
     */
    private static String route53Policy(String zone) {
        boolean zoneKnown = ZONE_ID.matcher(zone).matches();
        String lookup = """
                ,
                    {
                      "Effect": "Allow",
                      "Action": "route53:ListHostedZonesByName",
                      "Resource": "*"
                    }""";
        return """
                {
                  "Version": "2012-10-17",
                  "Statement": [
                    {
                      "Effect": "Allow",
                      "Action": "route53:GetChange",
                      "Resource": "arn:aws:route53:::change/*"
                    },
                    {
                      "Effect": "Allow",
                      "Action": "route53:ListResourceRecordSets",
                      "Resource": "arn:aws:route53:::hostedzone/%1$s"
                    },
                    {
                      "Effect": "Allow",
                      "Action": "route53:ChangeResourceRecordSets",
                      "Resource": "arn:aws:route53:::hostedzone/%1$s",
                      "Condition": {
                        "ForAllValues:StringEquals": {
                          "route53:ChangeResourceRecordSetsRecordTypes": ["TXT"]
                        }
                      }
                    }%2$s
                  ]
                }
                """.formatted(zoneKnown ? zone : "*", zoneKnown ? "" : lookup);
    }

    private static String keyName(Certificates certificates) {
        String name = certificates.rfc2136().keyName().strip();
        return KEY_NAME.matcher(name).matches() ? name : "hearth";
    }

    private static String orDefault(String text, String fallback) {
        return text.isBlank() ? fallback : text.strip();
    }
}
