// SPDX-License-Identifier: Apache-2.0
package dev.hearth.domain.platform;

/** The TSIG algorithms that both cert-manager's solver and BIND support (RFC 8945, section 6). */
public enum TsigAlgorithm {
    HMAC_SHA256("hmac-sha256", "HMACSHA256"),
    HMAC_SHA512("hmac-sha512", "HMACSHA512");

    private final String dnsName;
    private final String issuerName;

    TsigAlgorithm(String dnsName, String issuerName) {
        this.dnsName = dnsName;
        this.issuerName = issuerName;
    }

    /** Returns the name used in plan files and in DNS. */
    public String dnsName() {
        return dnsName;
    }

    /** Returns the name used in an issuer's {@code tsigAlgorithm} field. */
    public String issuerName() {
        return issuerName;
    }
}
