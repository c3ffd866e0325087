// SPDX-License-Identifier: Apache-2.0
/**
 * DNS access from the workstation: provider APIs (Route 53 through the AWS SDK, Cloudflare and DigitalOcean through the
 * JDK's HTTP client, RFC 2136 through dnsjava) and direct queries to name servers.
 *
 * <p>Proxy and trust settings are the JVM's. A credential stays wrapped in a {@code Secret} until a request is sent.
 * Tested against loopback servers with recorded responses, with the contract tests that the simulator also passes, and
 * in the lab, Hearth's end-to-end test environment (DnsLabTest).
 */
@NullMarked
package dev.hearth.adapter.dns;

import org.jspecify.annotations.NullMarked;
