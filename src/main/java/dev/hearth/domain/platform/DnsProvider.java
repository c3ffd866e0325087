// SPDX-License-Identifier: Apache-2.0
package dev.hearth.domain.platform;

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
    }

    /** Cloudflare. The secret is an API token with Zone:Read and DNS:Edit. */
    record Cloudflare() implements DnsProvider {
        public static final String ID = "cloudflare";
        public static final String TITLE = "Cloudflare";
        public static final String CREDENTIALS_URL = "https://dash.cloudflare.com/profile/api-tokens";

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
    }

    /** DigitalOcean. The secret is a personal access token with write scope. */
    record DigitalOcean() implements DnsProvider {
        public static final String ID = "digitalocean";
        public static final String TITLE = "DigitalOcean";
        public static final String CREDENTIALS_URL = "https://cloud.digitalocean.com/account/api/tokens";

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
    }
}
