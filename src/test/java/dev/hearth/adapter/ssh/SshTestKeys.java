// SPDX-License-Identifier: Apache-2.0
package dev.hearth.adapter.ssh;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.interfaces.ECPrivateKey;
import java.util.Base64;
import java.util.HexFormat;
import org.apache.sshd.common.config.keys.KeyUtils;
import org.apache.sshd.common.config.keys.writer.openssh.OpenSSHKeyEncryptionContext;
import org.apache.sshd.common.config.keys.writer.openssh.OpenSSHKeyPairResourceWriter;

/** Key pairs of the common types, generated once for all tests, and writers for the common key file formats. */
final class SshTestKeys {
    static final KeyPair ED25519 = generate("ssh-ed25519", 256);
    static final KeyPair ECDSA = generate("ecdsa-sha2-nistp256", 256);
    static final KeyPair RSA = generate("ssh-rsa", 2048);
    static final KeyPair OTHER_ED25519 = generate("ssh-ed25519", 256);

    private SshTestKeys() {}

    static KeyPair generate(String type, int size) {
        try {
            return KeyUtils.generateKeyPair(type, size);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Writes the key in OpenSSH's own format. */
    static Path writeOpenSsh(Path file, KeyPair pair, String passphrase) throws IOException, GeneralSecurityException {
        OpenSSHKeyEncryptionContext encryption = null;
        if (passphrase != null) {
            encryption = new OpenSSHKeyEncryptionContext();
            encryption.setCipherName("AES");
            encryption.setCipherType("256");
            encryption.setCipherMode("CTR");
            encryption.setPassword(passphrase);
        }
        try (OutputStream out = Files.newOutputStream(file)) {
            OpenSSHKeyPairResourceWriter.INSTANCE.writePrivateKey(pair, "test", encryption, out);
        }
        return file;
    }

    /** Writes the key as PKCS #8 PEM, as OpenSSL does. */
    static Path writePkcs8(Path file, KeyPair pair) throws IOException {
        byte[] pkcs8 = pair.getPrivate() instanceof ECPrivateKey ecKey
                ? withPublicPoint(ecKey, pair)
                : pair.getPrivate().getEncoded();
        String base64 = Base64.getMimeEncoder(64, "\n".getBytes(StandardCharsets.US_ASCII))
                .encodeToString(pkcs8);
        return Files.writeString(file, "-----BEGIN PRIVATE KEY-----\n" + base64 + "\n-----END PRIVATE KEY-----\n");
    }

    /**
     * Adds the public point to a P-256 key (RFC 5915, optional field 1). OpenSSL includes it and JSch needs it, but the
     * JDK omits it.
     */
    private static byte[] withPublicPoint(ECPrivateKey ecKey, KeyPair pair) {
        byte[] head =
                HexFormat.of().parseHex("308187020100301306072a8648ce3d020106082a8648ce3d030107046d306b0201010420");
        byte[] point = pair.getPublic().getEncoded();
        byte[] scalar = ecKey.getS().toByteArray();
        ByteBuffer der = ByteBuffer.allocate(head.length + 32 + 4 + 66);
        der.put(head).position(head.length + 32 - Math.min(32, scalar.length));
        der.put(scalar, Math.max(0, scalar.length - 32), Math.min(32, scalar.length));
        return der.put(HexFormat.of().parseHex("a1440342"))
                .put(point, point.length - 66, 66)
                .array();
    }

    /** Writes the key as legacy PKCS #1 PEM, which for a 2048-bit RSA key is the payload of the PKCS #8 encoding. */
    static Path writePkcs1(Path file, KeyPair rsa) throws IOException {
        byte[] pkcs8 = rsa.getPrivate().getEncoded();
        ByteArrayOutputStream inner = new ByteArrayOutputStream();
        inner.write(pkcs8, 26, pkcs8.length - 26);
        String base64 = Base64.getMimeEncoder(64, "\n".getBytes(StandardCharsets.US_ASCII))
                .encodeToString(inner.toByteArray());
        return Files.writeString(
                file, "-----BEGIN RSA PRIVATE KEY-----\n" + base64 + "\n-----END RSA PRIVATE KEY-----\n");
    }
}
