// SPDX-License-Identifier: Apache-2.0
package dev.hearth.sealing;

import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.Key;
import java.security.SecureRandom;
import java.security.spec.MGF1ParameterSpec;
import java.util.Arrays;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.OAEPParameterSpec;
import javax.crypto.spec.PSource;
import javax.crypto.spec.SecretKeySpec;

/**
 * Implements HybridEncrypt and HybridDecrypt of Sealed Secrets (its pkg/crypto/crypto.go). The format is the length of
 * the RSA part in two bytes, the session key encrypted with RSA-OAEP, and the value encrypted with AES-GCM under that
 * key.
 */
final class HybridCipher {
    private static final int LENGTH_BYTES = 2;
    private static final int SESSION_KEY_BYTES = 32;
    private static final int NONCE_BYTES = 12;
    private static final int TAG_BITS = 128;
    private static final SecureRandom RANDOM = new SecureRandom();

    private HybridCipher() {}

    static byte[] encrypt(Key publicKey, byte[] plaintext, byte[] label) {
        byte[] sessionKey = new byte[SESSION_KEY_BYTES];
        RANDOM.nextBytes(sessionKey);
        try {
            byte[] rsa = rsaCipher(Cipher.ENCRYPT_MODE, publicKey, label).doFinal(sessionKey);
            byte[] aes = aesCipher(Cipher.ENCRYPT_MODE, sessionKey).doFinal(plaintext);
            return ByteBuffer.allocate(LENGTH_BYTES + rsa.length + aes.length)
                    .putShort((short) rsa.length)
                    .put(rsa)
                    .put(aes)
                    .array();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("RSA-OAEP or AES-GCM is not available in this JVM", e);
        } finally {
            Arrays.fill(sessionKey, (byte) 0);
        }
    }

    /**
     * @throws GeneralSecurityException if it was sealed for another key or label, or is corrupt; upstream does not
     *     distinguish these cases either
     */
    static byte[] decrypt(Key privateKey, byte[] sealed, byte[] label) throws GeneralSecurityException {
        int length = sealed.length < LENGTH_BYTES
                ? sealed.length
                : Short.toUnsignedInt(ByteBuffer.wrap(sealed).getShort());
        if (sealed.length < LENGTH_BYTES + length) {
            throw new GeneralSecurityException("The sealed value is too short");
        }
        byte[] sessionKey = rsaCipher(Cipher.DECRYPT_MODE, privateKey, label).doFinal(sealed, LENGTH_BYTES, length);
        try {
            return aesCipher(Cipher.DECRYPT_MODE, sessionKey)
                    .doFinal(sealed, LENGTH_BYTES + length, sealed.length - LENGTH_BYTES - length);
        } finally {
            Arrays.fill(sessionKey, (byte) 0);
        }
    }

    /** MGF1 with SHA-256 must be specified. Java's default for this cipher is SHA-1, which Go cannot decrypt. */
    private static Cipher rsaCipher(int mode, Key key, byte[] label) throws GeneralSecurityException {
        Cipher cipher = Cipher.getInstance("RSA/ECB/OAEPPadding");
        cipher.init(
                mode,
                key,
                new OAEPParameterSpec("SHA-256", "MGF1", MGF1ParameterSpec.SHA256, new PSource.PSpecified(label)));
        return cipher;
    }

    /** Each session key encrypts only one value, so a zero nonce is safe. */
    private static Cipher aesCipher(int mode, byte[] sessionKey) throws GeneralSecurityException {
        Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
        cipher.init(mode, new SecretKeySpec(sessionKey, "AES"), new GCMParameterSpec(TAG_BITS, new byte[NONCE_BYTES]));
        return cipher;
    }
}
