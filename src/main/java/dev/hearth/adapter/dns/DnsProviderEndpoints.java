// SPDX-License-Identifier: Apache-2.0
package dev.hearth.adapter.dns;

import java.net.URI;
import org.jspecify.annotations.Nullable;

/**
 * Replaces the base URLs of the DNS providers' APIs.
 *
 * @param route53 null to use the SDK's default
 * @param tokenApi the URL for every token-only provider, without a trailing slash; null to use each provider's own
 */
public record DnsProviderEndpoints(
        @Nullable URI route53, @Nullable URI tokenApi) {
    /** Uses the providers' public endpoints. */
    public static final DnsProviderEndpoints PRODUCTION = new DnsProviderEndpoints(null, null);
}
