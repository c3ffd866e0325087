// SPDX-License-Identifier: Apache-2.0
package dev.hearth.adapter.dns;

import dev.hearth.domain.platform.DnsProvider;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.domain.secret.Secret;
import dev.hearth.port.DnsApi;
import dev.hearth.port.DnsApiFactory;

/** Opens API clients for the DNS providers that cert-manager supports without a webhook. */
public final class DnsProviderApis implements DnsApiFactory {
    private final DnsProviderEndpoints endpoints;
    private final RateLimitRetry rateLimitRetry;

    public DnsProviderApis() {
        this(DnsProviderEndpoints.PRODUCTION, RateLimitRetry.withRealSleep());
    }

    /** Creates an instance with custom endpoints, for tests. */
    DnsProviderApis(DnsProviderEndpoints endpoints, RateLimitRetry rateLimitRetry) {
        this.endpoints = endpoints;
        this.rateLimitRetry = rateLimitRetry;
    }

    @Override
    public DnsApi open(DnsProvider provider, Secret credential) throws ProblemException {
        return switch (provider) {
            case DnsProvider.Route53 account ->
                new Route53Api(
                        account,
                        HttpDnsProvider.AWS.requireWellFormed(credential),
                        endpoints.route53(),
                        rateLimitRetry);
            case DnsProvider.Cloudflare account ->
                new CloudflareApi(new RestClient(
                        endpoints.cloudflare(),
                        HttpDnsProvider.CLOUDFLARE.requireWellFormed(credential),
                        HttpDnsProvider.CLOUDFLARE,
                        rateLimitRetry));
            case DnsProvider.DigitalOcean account ->
                new DigitalOceanApi(new RestClient(
                        endpoints.digitalOcean(),
                        HttpDnsProvider.DIGITAL_OCEAN.requireWellFormed(credential),
                        HttpDnsProvider.DIGITAL_OCEAN,
                        rateLimitRetry));
            case DnsProvider.Rfc2136 server -> new Rfc2136Api(server, credential);
        };
    }
}
