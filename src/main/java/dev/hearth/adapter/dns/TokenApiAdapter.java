// SPDX-License-Identifier: Apache-2.0
package dev.hearth.adapter.dns;

import dev.hearth.domain.platform.DnsProvider;
import dev.hearth.port.DnsApi;
import java.net.URI;
import java.util.function.Function;

/**
 * Pairs a DNS provider whose only setting is an API token with the client for its REST API.
 *
 * @param endpoint the base URL, without a trailing slash
 */
record TokenApiAdapter(DnsProvider.TokenProvider provider, URI endpoint, Function<RestClient, DnsApi> client) {}
