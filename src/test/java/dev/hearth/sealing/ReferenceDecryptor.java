// SPDX-License-Identifier: Apache-2.0
package dev.hearth.sealing;

import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.interfaces.RSAPrivateKey;
import java.util.Arrays;
import java.util.Base64;
import javax.crypto.Cipher;
import javax.crypto.spec.IvParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/**
 * Decrypts sealed values directly from RFC 8017 and SP 800-38D, without the classes used for sealing, so that it cannot
 * share their bugs.
 */
final class ReferenceDecryptor {
    private static final int HASH_BYTES = 32;
    private static final int TAG_BYTES = 16;

    private ReferenceDecryptor() {}

    static byte[] decrypt(RSAPrivateKey key, String base64, String label) throws GeneralSecurityException {
        byte[] sealed = Base64.getDecoder().decode(base64);
        int length = Short.toUnsignedInt(ByteBuffer.wrap(sealed).getShort());
        byte[] sessionKey = decryptOaep(key, Arrays.copyOfRange(sealed, 2, 2 + length), label);
        Cipher counter = Cipher.getInstance("AES/CTR/NoPadding");
        byte[] counterBlock = new byte[16];
        counterBlock[15] = 2;
        counter.init(Cipher.DECRYPT_MODE, new SecretKeySpec(sessionKey, "AES"), new IvParameterSpec(counterBlock));
        return counter.doFinal(sealed, 2 + length, sealed.length - 2 - length - TAG_BYTES);
    }

    private static byte[] decryptOaep(RSAPrivateKey key, byte[] sealed, String label) throws GeneralSecurityException {
        int size = (key.getModulus().bitLength() + 7) / 8;
        byte[] raw = new BigInteger(1, sealed)
                .modPow(key.getPrivateExponent(), key.getModulus())
                .toByteArray();
        byte[] block = new byte[size];
        System.arraycopy(
                raw, Math.max(0, raw.length - size), block, Math.max(0, size - raw.length), Math.min(size, raw.length));
        byte[] seed = xor(
                Arrays.copyOfRange(block, 1, 1 + HASH_BYTES),
                mgf1(Arrays.copyOfRange(block, 1 + HASH_BYTES, size), HASH_BYTES));
        byte[] data = xor(Arrays.copyOfRange(block, 1 + HASH_BYTES, size), mgf1(seed, size - 1 - HASH_BYTES));
        byte[] hash =
                MessageDigest.getInstance("SHA-256").digest(label.getBytes(java.nio.charset.StandardCharsets.UTF_8));
        if (block[0] != 0 || !Arrays.equals(hash, Arrays.copyOf(data, HASH_BYTES))) {
            throw new GeneralSecurityException("The value was sealed for another key or label");
        }
        int index = HASH_BYTES;
        while (data[index] == 0) {
            index++;
        }
        return Arrays.copyOfRange(data, index + 1, data.length);
    }

    private static byte[] mgf1(byte[] seed, int length) throws GeneralSecurityException {
        ByteBuffer mask = ByteBuffer.allocate(length + HASH_BYTES);
        for (int i = 0; mask.position() < length; i++) {
            MessageDigest digest = MessageDigest.getInstance("SHA-256");
            digest.update(seed);
            mask.put(digest.digest(ByteBuffer.allocate(4).putInt(i).array()));
        }
        return Arrays.copyOf(mask.array(), length);
    }

    private static byte[] xor(byte[] a, byte[] b) {
        byte[] out = a.clone();
        for (int i = 0; i < out.length; i++) {
            out[i] ^= b[i];
        }
        return out;
    }
}
