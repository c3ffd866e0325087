// SPDX-License-Identifier: Apache-2.0
package dev.hearth.domain.platform;

import java.util.List;

/** The DNS providers whose only setting is an API token. */
public final class TokenDnsProviders {
    /** The providers in display order. */
    public static final List<DnsProvider.TokenProvider> ALL =
            List.of(new DnsProvider.Cloudflare(), new DnsProvider.DigitalOcean());

    private TokenDnsProviders() {}
}
