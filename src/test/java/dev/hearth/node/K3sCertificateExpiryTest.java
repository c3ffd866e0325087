// SPDX-License-Identifier: Apache-2.0
package dev.hearth.node;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hearth.domain.secret.Secret;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Base64;
import java.util.Optional;
import org.junit.jupiter.api.Test;

public class K3sCertificateExpiryTest {
    /** The expiry time of {@link #FILE}. */
    public static final Instant EXPIRY = Instant.parse("2026-12-23T03:21:13Z");

    private static final String DER = """
            MIIBbDCCAROgAwIBAgIUDyQAIb6EkuX6yTFcvY/6L2IDN3wwCgYIKoZIzj0EAwIwDDEKMAgGA1UEAwwBazAeFw0yNjEyMjIwMzIxMTNaFw0yNjEyMjMwMzIxMTNa
            MAwxCjAIBgNVBAMMAWswWTATBgcqhkjOPQIBBggqhkjOPQMBBwNCAAS4FMCfm0IppDZ2BpqUAoVWnRx+CfzRiUTetSDFeKCIQnBR8o4hm1Xv+HYcKFMqhJJbEJRt
            C5JJpYnsBRh++Cpuo1MwUTAdBgNVHQ4EFgQU+RUawWt/m9l4gTgdZLcZzuiWvE4wHwYDVR0jBBgwFoAU+RUawWt/m9l4gTgdZLcZzuiWvE4wDwYDVR0TAQH/BAUw
            AwEB/zAKBggqhkjOPQQDAgNHADBEAiAFPU0DXm36qC8c5BLMGHIsCjaE1QgQ4sYalvYfT9LXgAIgdsSKF5wq2v8IWcOR9utNdfBr134l0Y+Rya3HAPcpuZM=""";
    /** A file in the k3s format: the certificate followed by its issuer. */
    public static final String FILE = base64("-----BEGIN CERTIFICATE-----\n" + DER
            + "\n-----END CERTIFICATE-----\n-----BEGIN CERTIFICATE-----\nAAAA\n-----END CERTIFICATE-----\n");

    private static String base64(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.US_ASCII));
    }

    @Test
    void readsExpiryOfFirstCertificate() {
        assertEquals(Optional.of(EXPIRY), K3sCertificateExpiry.expiry(FILE));
        assertEquals(Optional.of(EXPIRY), K3sCertificateExpiry.expiry(DER.replace("\n", "")));
        assertEquals(Optional.empty(), K3sCertificateExpiry.expiry(base64("nothing")));
        assertEquals(Optional.empty(), K3sCertificateExpiry.expiry("***"));
    }

    @Test
    void readsExpiryFromKubeconfig() {
        assertEquals(
                Optional.of(EXPIRY),
                K3sCertificateExpiry.expiry(Secret.of("kind: Config\nusers:\n- user:\n    client-certificate-data: "
                        + FILE + "\n    client-key-data: a2V5\n")));
        assertEquals(
                Optional.of(EXPIRY),
                K3sCertificateExpiry.expiry(Secret.of("client-certificate-data: \"" + FILE + "\"\n")));
        assertEquals(
                Optional.empty(),
                K3sCertificateExpiry.expiry(Secret.of("kind: Config\nusers:\n- user:\n    token: abc\n")));
    }
}
