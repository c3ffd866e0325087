// SPDX-License-Identifier: Apache-2.0
package dev.hearth.simulator.data;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Base64;

/**
 * A certificate that simulated k3s issued to itself.
 *
 * <p>It is a real certificate with the expiry date overwritten. Parsers find the date, and nothing in the simulator
 * verifies the signature.
 *
 * @param notAfter the expiry date
 */
public record SimulatedCertificate(Instant notAfter) {
    public static final SimulatedCertificate NONE = new SimulatedCertificate(Instant.EPOCH);

    private static final Duration VALIDITY = Duration.ofDays(365);
    /** A server renews its certificates at startup if less than this remains. An agent gets new ones at every start. */
    private static final Duration RENEWAL_WINDOW = Duration.ofDays(120);
    /** The offset of the expiry date in the template, encoded as specified in RFC 5280, 4.1.2.5.1. */
    private static final int NOT_AFTER_OFFSET = 80;

    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("yyMMddHHmmss'Z'").withZone(ZoneOffset.UTC);
    private static final String TEMPLATE = """
            MIIBbDCCAROgAwIBAgIUDyQAIb6EkuX6yTFcvY/6L2IDN3wwCgYIKoZIzj0EAwIwDDEKMAgGA1UEAwwBazAeFw0yNjEyMjIwMzIxMTNaFw0yNjEyMjMwMzIxMTNa
            MAwxCjAIBgNVBAMMAWswWTATBgcqhkjOPQIBBggqhkjOPQMBBwNCAAS4FMCfm0IppDZ2BpqUAoVWnRx+CfzRiUTetSDFeKCIQnBR8o4hm1Xv+HYcKFMqhJJbEJRt
            C5JJpYnsBRh++Cpuo1MwUTAdBgNVHQ4EFgQU+RUawWt/m9l4gTgdZLcZzuiWvE4wHwYDVR0jBBgwFoAU+RUawWt/m9l4gTgdZLcZzuiWvE4wDwYDVR0TAQH/BAUw
            AwEB/zAKBggqhkjOPQQDAgNHADBEAiAFPU0DXm36qC8c5BLMGHIsCjaE1QgQ4sYalvYfT9LXgAIgdsSKF5wq2v8IWcOR9utNdfBr134l0Y+Rya3HAPcpuZM=""";

    public static SimulatedCertificate issuedAt(Instant now) {
        return new SimulatedCertificate(now.plus(VALIDITY));
    }

    /** Returns the certificate that k3s has after starting. */
    public SimulatedCertificate afterStart(boolean server, Instant now) {
        return server && notAfter.isAfter(now.plus(RENEWAL_WINDOW)) ? this : issuedAt(now);
    }

    public String pem() {
        return "-----BEGIN CERTIFICATE-----\n" + base64() + "\n-----END CERTIFICATE-----\n";
    }

    public String base64() {
        byte[] bytes = Base64.getMimeDecoder().decode(TEMPLATE);
        byte[] expiry = TIME.format(notAfter).getBytes(StandardCharsets.US_ASCII);
        System.arraycopy(expiry, 0, bytes, NOT_AFTER_OFFSET, expiry.length);
        return Base64.getEncoder().encodeToString(bytes);
    }
}
