// SPDX-License-Identifier: Apache-2.0
package dev.hearth.practice;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Base64;

/**
 * What a played k3s signed for itself. Its bytes are those of a real certificate with another end written into it:
 * whoever reads it finds the date, and nobody here checks who signed.
 *
 * @param until when it ends
 */
record PlayedCertificate(Instant until) {
    static final PlayedCertificate NONE = new PlayedCertificate(Instant.EPOCH);

    private static final Duration LASTS = Duration.ofDays(365);
    /** A server renews them when it starts with less than this left; an agent is given new ones at each start. */
    private static final Duration RENEWED = Duration.ofDays(120);
    /** Where the certificate below says until when it holds, as RFC 5280 writes times (4.1.2.5.1). */
    private static final int PLACE = 80;

    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("yyMMddHHmmss'Z'").withZone(ZoneOffset.UTC);
    private static final String REAL = """
            MIIBbDCCAROgAwIBAgIUDyQAIb6EkuX6yTFcvY/6L2IDN3wwCgYIKoZIzj0EAwIwDDEKMAgGA1UEAwwBazAeFw0yNjEyMjIwMzIxMTNaFw0yNjEyMjMwMzIxMTNa
            MAwxCjAIBgNVBAMMAWswWTATBgcqhkjOPQIBBggqhkjOPQMBBwNCAAS4FMCfm0IppDZ2BpqUAoVWnRx+CfzRiUTetSDFeKCIQnBR8o4hm1Xv+HYcKFMqhJJbEJRt
            C5JJpYnsBRh++Cpuo1MwUTAdBgNVHQ4EFgQU+RUawWt/m9l4gTgdZLcZzuiWvE4wHwYDVR0jBBgwFoAU+RUawWt/m9l4gTgdZLcZzuiWvE4wDwYDVR0TAQH/BAUw
            AwEB/zAKBggqhkjOPQQDAgNHADBEAiAFPU0DXm36qC8c5BLMGHIsCjaE1QgQ4sYalvYfT9LXgAIgdsSKF5wq2v8IWcOR9utNdfBr134l0Y+Rya3HAPcpuZM=""";

    static PlayedCertificate signed(Instant now) {
        return new PlayedCertificate(now.plus(LASTS));
    }

    /** What is there after a start. */
    PlayedCertificate started(boolean server, Instant now) {
        return server && until.isAfter(now.plus(RENEWED)) ? this : signed(now);
    }

    String pem() {
        return "-----BEGIN CERTIFICATE-----\n" + base64() + "\n-----END CERTIFICATE-----\n";
    }

    String base64() {
        byte[] bytes = Base64.getMimeDecoder().decode(REAL);
        byte[] end = TIME.format(until).getBytes(StandardCharsets.US_ASCII);
        System.arraycopy(end, 0, bytes, PLACE, end.length);
        return Base64.getEncoder().encodeToString(bytes);
    }
}
