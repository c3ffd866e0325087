// SPDX-License-Identifier: Apache-2.0
package dev.hearth.domain.platform;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Adapts the DNS-01 challenge to a domain or network where the defaults do not work.
 *
 * @param challengeCname the name to which a CNAME record at {@code _acme-challenge} delegates the challenge; null if
 *     the TXT record is created in the domain's own zone
 * @param dnsOverHttps whether to avoid outbound port 53, which some networks block or redirect
 */
public record Dns01Options(@Nullable String challengeCname, boolean dnsOverHttps) {
    public static final Dns01Options DEFAULT = new Dns01Options(null, false);

    /** The resolvers for DNS over HTTPS (RFC 8484). They are addressed by IP, so that reaching them needs no DNS. */
    public static final List<String> HTTPS_RESOLVERS =
            List.of("https://1.1.1.1/dns-query", "https://8.8.8.8/dns-query");

    /** Returns the name at which an ACME server looks up the challenge for a domain and its wildcard. */
    public static String challengeName(String domain) {
        return "_acme-challenge." + domain;
    }

    /**
     * Returns a text that identifies these options in stored results. It is empty for the defaults, so that results
     * from earlier releases stay valid.
     */
    public String identitySuffix() {
        return (challengeCname == null ? "" : " cname=" + challengeCname) + (dnsOverHttps ? " doh" : "");
    }
}
