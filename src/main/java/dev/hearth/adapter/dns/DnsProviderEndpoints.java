// SPDX-License-Identifier: Apache-2.0
package dev.hearth.adapter.dns;

import java.net.URI;
import org.jspecify.annotations.Nullable;

/**
 * The base URLs of the DNS providers' APIs.
 *
 * @param route53 null to use the SDK's default
 * @param cloudflare without a trailing slash
 * @param digitalOcean without a trailing slash
 */
public record DnsProviderEndpoints(@Nullable URI route53, URI cloudflare, URI digitalOcean) {
    /** The providers' public endpoints. */
    public static final DnsProviderEndpoints PRODUCTION = new DnsProviderEndpoints(
            null, URI.create("https://api.cloudflare.com/client/v4"), URI.create("https://api.digitalocean.com/v2"));
}
