// SPDX-License-Identifier: Apache-2.0
package dev.hearth.adapter.kube;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.hearth.sealing.TestKeys;
import java.io.InputStream;
import java.security.InvalidKeyException;
import org.junit.jupiter.api.Test;

/** Keys of other clusters than k3s's, whose EC keys all the other tests log in with. */
class ClientKeyTest {
    @Test
    void anRsaKeyIsTheSameInBothOfItsForms() throws Exception {
        byte[] certificate = resource("tls.crt");
        ClientKey older = ClientKey.of(certificate, resource("tls.key"));
        ClientKey newer =
                ClientKey.of(certificate, TestKeys.upstream().privateKey().reveal());
        assertEquals(newer.getPrivateKey("client"), older.getPrivateKey("client"));
        assertNotNull(older.chooseEngineClientAlias(new String[] {"EC", "RSA"}, null, null));
        assertNull(older.chooseEngineClientAlias(new String[] {"EC"}, null, null));
        assertThrows(InvalidKeyException.class, () -> ClientKey.of(certificate, certificate));
    }

    private static byte[] resource(String name) throws Exception {
        try (InputStream in = ClientKeyTest.class.getResourceAsStream("/sealing/" + name)) {
            return in.readAllBytes();
        }
    }
}
