// SPDX-License-Identifier: Apache-2.0
package dev.hearth.domain.platform;

import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The provider that hosts the domain's DNS zone. The secret part of its credential is
 * {@link dev.hearth.domain.secret.SecretRef#dnsCredential()}.
 */
public sealed interface DnsProvider {
    /** Returns the id used in plan files. */
    String id();

    /** Returns the display name, or the server name for a self-hosted server. */
    String title();

    /** Returns the HTTPS URL of the page where credentials are created, or the server name for a self-hosted server. */
    String credentialsUrl();

    /**
     * Returns the provider's settings, without the secret, as they are stored with a successful credential test. The
     * format must not change, or every stored result would be discarded.
     */
    String storedSettings();

    /**
     * Describes a provider whose only setting is an API token. Once it is listed in {@link TokenDnsProviders#ALL}, the
     * plan parser, the ClusterIssuer manifest and the wizard support the provider without further code.
     */
    non-sealed interface TokenProvider extends DnsProvider {
        /** Returns the key under which the Kubernetes Secret stores the token. */
        String secretKey();

        /**
         * Returns the {@code dns01} section of cert-manager's solver. Maps with several entries need a stable order,
         * because the manifest is compared with the one in Git.
         *
         * @param secretRef the name and key of the token's Secret
         */
        Map<String, Object> solver(Map<String, Object> secretRef);

        /** Returns the least-privilege permissions for a token, one per line, in the provider's own terms. */
        String minimumPermissions(String zone);

        /** Returns the URL at which a new token is created. */
        default String newTokenUrl() {
            return credentialsUrl();
        }

        @Override
        default String storedSettings() {
            return title() + "[]";
        }
    }

    /**
     * Amazon Route 53. The secret is the secret access key.
     *
     * @param zoneId such as {@code Z0123456789ABC}; null to look it up by domain name
     * @param region used only for request signing, because Route 53 is a global service
     */
    record Route53(String accessKeyId, @Nullable String zoneId, String region) implements DnsProvider {
        public static final String ID = "route53";
        public static final String TITLE = "Amazon Route 53";
        public static final String CREDENTIALS_URL = "https://console.aws.amazon.com/iam/home#/users";

        @Override
        public String id() {
            return ID;
        }

        @Override
        public String title() {
            return TITLE;
        }

        @Override
        public String credentialsUrl() {
            return CREDENTIALS_URL;
        }

        @Override
        public String storedSettings() {
            return "Route53[accessKeyId=" + accessKeyId + ", zoneId=" + zoneId + ", region=" + region + "]";
        }
    }

    /** Cloudflare. The secret is an API token with Zone:Read and DNS:Edit. */
    record Cloudflare() implements TokenProvider {
        /**
         * Matches the error for a client outside the token's IP filter, and captures the client's IP address. The error
         * code, 9109, also stands for an unknown token and a missing permission.
         */
        public static final Pattern IP_FILTER_ERROR =
                Pattern.compile("Cannot use the access token from location: ([0-9a-fA-F.:]*[0-9a-fA-F])");

        @Override
        public String id() {
            return "cloudflare";
        }

        @Override
        public String title() {
            return "Cloudflare";
        }

        @Override
        public String credentialsUrl() {
            return "https://dash.cloudflare.com/profile/api-tokens";
        }

        @Override
        public String secretKey() {
            return "api-token";
        }

        @Override
        public Map<String, Object> solver(Map<String, Object> secretRef) {
            return Map.of("cloudflare", Map.of("apiTokenSecretRef", secretRef));
        }

        @Override
        public String minimumPermissions(String zone) {
            return "Zone / Zone / Read\nZone / DNS / Edit\nZone Resources: Include / Specific zone / " + zone;
        }
    }

    /** DigitalOcean. The secret is a personal access token with write scope. */
    record DigitalOcean() implements TokenProvider {
        @Override
        public String id() {
            return "digitalocean";
        }

        @Override
        public String title() {
            return "DigitalOcean";
        }

        @Override
        public String credentialsUrl() {
            return "https://cloud.digitalocean.com/account/api/tokens";
        }

        @Override
        public String newTokenUrl() {
            return credentialsUrl() + "/new";
        }

        @Override
        public String secretKey() {
            return "access-token";
        }

        @Override
        public Map<String, Object> solver(Map<String, Object> secretRef) {
            return Map.of("digitalocean", Map.of("tokenSecretRef", secretRef));
        }

        @Override
        public String minimumPermissions(String zone) {
            return "domain:create\ndomain:read\ndomain:update\ndomain:delete";
        }
    }

    /**
     * Dynamic updates (RFC 2136) signed with TSIG (RFC 8945). The secret is the Base64-encoded key.
     *
     * @param server host name or IP address of the primary server
     * @param port 1 to 65535, usually 53
     * @param keyName such as {@code hearth.}
     */
    record Rfc2136(String server, int port, String keyName, TsigAlgorithm algorithm) implements DnsProvider {
        public static final String ID = "rfc2136";

        @Override
        public String id() {
            return ID;
        }

        @Override
        public String title() {
            return server;
        }

        @Override
        public String credentialsUrl() {
            return server;
        }

        @Override
        public String storedSettings() {
            return "Rfc2136[server=" + server + ", port=" + port + ", keyName=" + keyName + ", algorithm="
                    + algorithm.name() + "]";
        }
    }

    /**
     * An account on an acme-dns server, which can only set the TXT record of one name. The secret is the account's
     * password.
     *
     * @param server the URL of the API, without a trailing slash
     * @param fullDomain the name of the account's TXT record
     */
    record AcmeDns(String server, String username, String fullDomain) implements DnsProvider {
        public static final String ID = "acme-dns";

        /** Returns the label by which the API identifies the account's record. */
        public String subdomain() {
            return fullDomain.substring(0, fullDomain.indexOf('.'));
        }

        @Override
        public String id() {
            return ID;
        }

        @Override
        public String title() {
            return ID;
        }

        @Override
        public String credentialsUrl() {
            return server;
        }

        @Override
        public String storedSettings() {
            return "AcmeDns[server=" + server + ", username=" + username + "]";
        }
    }
}
