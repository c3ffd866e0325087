// SPDX-License-Identifier: Apache-2.0
package dev.hearth.domain.secret;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class SecretMaskerTest {
    private static String mask(String text, String... secrets) {
        return SecretMasker.mask(text, Stream.of(secrets).map(Secret::of).toList());
    }

    @Test
    void masksLiteralOverlappingAndBase64Secrets() {
        assertEquals(
                "login with *** failed, *** is no good",
                mask("login with canary-1 failed, canary-1 is no good", "canary-1"));
        assertEquals("token ***", mask("token canary-12", "canary-1", "canary-12"));
        assertEquals("data: ***", mask("data: Y2FuYXJ5LTE=", "canary-1"));
        assertEquals("said ***", mask("said canary-1", "canary-1\n"));
    }

    @Test
    void masksSingleLineOfMultiLineSecret() {
        assertEquals("read *** and -", mask("read b3BlbnNzaC1rZXk and -", "-----BEGIN KEY-----\nb3BlbnNzaC1rZXk\n-\n"));
    }

    @Test
    void masksCredentialsInUrl() {
        assertEquals(
                "https://***@git.home/ann/home.git",
                SecretMasker.maskUrlCredentials("https://oauth2:canary@1@git.home/ann/home.git"));
        assertEquals(
                "https://git.home/@ann/home.git", SecretMasker.maskUrlCredentials("https://git.home/@ann/home.git"));
    }

    @Test
    void ignoresBlankSecrets() {
        assertEquals("a b", mask("a b", "", " "));
    }
}
