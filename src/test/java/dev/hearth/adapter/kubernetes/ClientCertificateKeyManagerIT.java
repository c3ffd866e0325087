// SPDX-License-Identifier: Apache-2.0
package dev.hearth.adapter.kubernetes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.hearth.sealing.SealingKeyFixtures;
import java.io.InputStream;
import java.security.InvalidKeyException;
import org.junit.jupiter.api.Test;

/** Tests the key types of clusters other than k3s. All other tests authenticate with k3s's EC keys. */
class ClientCertificateKeyManagerIT {
    @Test
    void readsRsaKeyInPkcs1AndPkcs8() throws Exception {
        byte[] certificate = resource("tls.crt");
        ClientCertificateKeyManager pkcs1 = ClientCertificateKeyManager.of(certificate, resource("tls.key"));
        ClientCertificateKeyManager pkcs8 = ClientCertificateKeyManager.of(
                certificate, SealingKeyFixtures.upstream().privateKey().reveal());
        assertEquals(pkcs8.getPrivateKey("client"), pkcs1.getPrivateKey("client"));
        assertNotNull(pkcs1.chooseEngineClientAlias(new String[] {"EC", "RSA"}, null, null));
        assertNull(pkcs1.chooseEngineClientAlias(new String[] {"EC"}, null, null));
        assertThrows(InvalidKeyException.class, () -> ClientCertificateKeyManager.of(certificate, certificate));
    }

    private static byte[] resource(String name) throws Exception {
        try (InputStream in = ClientCertificateKeyManagerIT.class.getResourceAsStream("/sealing/" + name)) {
            return in.readAllBytes();
        }
    }
}
