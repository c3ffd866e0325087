// SPDX-License-Identifier: Apache-2.0
package dev.hearth.adapter.network;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hearth.domain.checksum.Sha256;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

class K3sCaHashTest {
    private static final String SERVER_CA = """
            -----BEGIN CERTIFICATE-----
            MIIBhTCCASygAwIBAgIUaR+w0ZequphDLwteh2NO1bkIfF0wCgYIKoZIzj0EAwIw
            FzEVMBMGA1UEAwwMaW50ZXJtZWRpYXRlMCAXDTI2MTIyNjA3MjkxMloYDzIxMjYx
            MjAyMDcyOTEyWjAYMRYwFAYDVQQDDA1rM3Mtc2VydmVyLWNhMFkwEwYHKoZIzj0C
            AQYIKoZIzj0DAQcDQgAEnVDqC1/OI1tzjPQv7U17AiiCBLN2kpcj1bPPufwhL2FI
            rufUDBV6+bwCGmrsxTujjzvENfcML8r0znK+YlsOPaNTMFEwHQYDVR0OBBYEFN2X
            LmYY4d6tBjpLdtRR+DxZauA9MB8GA1UdIwQYMBaAFAQICWSoqa7Sfqg/s2qQDlGG
            aqKxMA8GA1UdEwEB/wQFMAMBAf8wCgYIKoZIzj0EAwIDRwAwRAIgDNLoILjjwjDR
            B5QL/9IL1snZmSs86jSN7jCT425/hEYCID4DtrvgsD7mcMU25hW1ca80mewNWTLD
            /kobUNb8Dp4m
            -----END CERTIFICATE-----
            """;
    private static final String INTERMEDIATE = """
            -----BEGIN CERTIFICATE-----
            MIIBfTCCASOgAwIBAgIUFwjedLolTsUny9FtnZrswPgWiIwwCgYIKoZIzj0EAwIw
            DzENMAsGA1UEAwwEcm9vdDAgFw0yNjEyMjYwNzI5MTJaGA8yMTI2MTIwMjA3Mjkx
            MlowFzEVMBMGA1UEAwwMaW50ZXJtZWRpYXRlMFkwEwYHKoZIzj0CAQYIKoZIzj0D
            AQcDQgAElG/2NLo0eR5U5tY3b0scuuraO9LXbu4Czjk6sUbbOg+RrCr1n4QGaYMW
            q6IA0Q9YTteX3tl7+pvL4GM86CyK8qNTMFEwHQYDVR0OBBYEFAQICWSoqa7Sfqg/
            s2qQDlGGaqKxMB8GA1UdIwQYMBaAFN32CcJijlwaEZeX15yRGl2r+uDAMA8GA1Ud
            EwEB/wQFMAMBAf8wCgYIKoZIzj0EAwIDSAAwRQIgNw2gd8mRnw2dW3w2wZ2qW8CQ
            vNfdjr6j1EVUDtoCprICIQD/9ZdH3pZCgbgex7fyi1CMWJ/zHPOloaw5NlsQyWgi
            NQ==
            -----END CERTIFICATE-----
            """;
    private static final String ROOT = """
            -----BEGIN CERTIFICATE-----
            MIIBdTCCARugAwIBAgIUTNF2jBTXZTpYhqMMgINPbAv3XS4wCgYIKoZIzj0EAwIw
            DzENMAsGA1UEAwwEcm9vdDAgFw0yNjEyMjYwNzI5MTJaGA8yMTI2MTIwMjA3Mjkx
            MlowDzENMAsGA1UEAwwEcm9vdDBZMBMGByqGSM49AgEGCCqGSM49AwEHA0IABLe0
            EDLBbaARMJyDf4INoMpvND96x1O3t0+RJp7TMW7HV8+VfNczHwag2B28ob3GtBNG
            Vl9llgig3L6hxB18NfKjUzBRMB0GA1UdDgQWBBTd9gnCYo5cGhGXl9eckRpdq/rg
            wDAfBgNVHSMEGDAWgBTd9gnCYo5cGhGXl9eckRpdq/rgwDAPBgNVHRMBAf8EBTAD
            AQH/MAoGCCqGSM49BAMCA0gAMEUCIQC6BWPP366B/p5yKYducQDIyzJ4pmUzOLKt
            QVFdDkfXTgIgRAM0iRVYli+xtG84HaqhrXln37/RDvyPZNoacJ3SQzI=
            -----END CERTIFICATE-----
            """;

    /** The output of {@code openssl x509 -outform der | sha256sum} for the root. */
    private static final String ROOT_HASH = "2051aa0a0cbe4914d74d4212d7ebe1a4c6a44d3fb6e6bba2fa2cbfd675a75ef1";

    @Test
    void hashesRootCertificateOfCustomBundle() {
        assertEquals(ROOT_HASH, hash(SERVER_CA + INTERMEDIATE + ROOT));
        assertEquals(ROOT_HASH, hash(SERVER_CA + ROOT + INTERMEDIATE));
    }

    @Test
    void hashesFileWithoutChainToRoot() {
        assertEquals(Sha256.hexOf(ROOT), hash(ROOT));
        assertEquals(Sha256.hexOf(SERVER_CA + INTERMEDIATE), hash(SERVER_CA + INTERMEDIATE));
    }

    private static String hash(String bundle) {
        return K3sCaHash.of(bundle.getBytes(StandardCharsets.US_ASCII));
    }
}
