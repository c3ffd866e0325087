// SPDX-License-Identifier: Apache-2.0
package dev.hearth.adapter.ssh;

import com.jcraft.jsch.Identity;
import dev.hearth.support.TextFile;
import java.io.IOException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.Optional;

/**
 * Presents an OpenSSH user certificate (PROTOCOL.certkeys) and signs with the key that it certifies. JSch's own
 * certificate support needs the private key's file, so it cannot sign through an agent.
 */
final class CertificateIdentity implements Identity {
    private static final String TYPE_SUFFIX = "-cert-v01@openssh.com";

    private final Identity key;
    private final String type;
    private final byte[] certificate;

    private CertificateIdentity(Identity key, String type, byte[] certificate) {
        this.key = key;
        this.type = type;
        this.certificate = certificate;
    }

    /** Returns the identity, or empty if the file is not a certificate for this key. ssh skips such a file too. */
    static Optional<Identity> load(Path file, Identity key) {
        if (!Files.isRegularFile(file)) {
            return Optional.empty();
        }
        try {
            String[] fields = new String(TextFile.readKey(file), StandardCharsets.ISO_8859_1)
                    .strip()
                    .split("\\s+", -1);
            if (fields.length < 2 || !fields[0].endsWith(TYPE_SUFFIX)) {
                return Optional.empty();
            }
            byte[] certificate = Base64.getDecoder().decode(fields[1]);
            return certifies(certificate, key.getPublicKeyBlob())
                    ? Optional.of(new CertificateIdentity(key, fields[0], certificate))
                    : Optional.empty();
        } catch (IOException | IllegalArgumentException | BufferUnderflowException e) {
            JschLogAdapter.LOG.debug("cannot read the SSH certificate {}", file, e);
            return Optional.empty();
        }
    }

    static String typeFor(String keyType) {
        return keyType.replace("@openssh.com", "") + TYPE_SUFFIX;
    }

    /** A public key is its type and its fields. A certificate starts with its type, a nonce and the same fields. */
    private static boolean certifies(byte[] certificate, byte[] publicKey) {
        ByteBuffer keyFields = skipStrings(publicKey, 1);
        ByteBuffer certified = skipStrings(certificate, 2);
        return certified.remaining() >= keyFields.remaining()
                && certified.slice(certified.position(), keyFields.remaining()).equals(keyFields);
    }

    private static ByteBuffer skipStrings(byte[] blob, int count) {
        ByteBuffer buffer = ByteBuffer.wrap(blob);
        for (int i = 0; i < count; i++) {
            int length = buffer.getInt();
            buffer.position(buffer.position() + length);
        }
        return buffer;
    }

    @Override
    public byte[] getPublicKeyBlob() {
        return certificate.clone();
    }

    @Override
    public String getAlgName() {
        return type;
    }

    @Override
    public byte[] getSignature(byte[] data) {
        return key.getSignature(data);
    }

    /** Only an RSA key has several signature algorithms. */
    @Override
    public byte[] getSignature(byte[] data, String algorithm) {
        return key.getSignature(
                data, algorithm.startsWith("rsa-") ? algorithm.replace(TYPE_SUFFIX, "") : key.getAlgName());
    }

    @Override
    public String getName() {
        return key.getName() + " (certificate)";
    }

    @Override
    public boolean isEncrypted() {
        return false;
    }

    @Override
    public boolean setPassphrase(byte[] passphrase) {
        return true;
    }

    /** Does nothing, because the key has its own entry in the repository. */
    @Override
    public void clear() {}
}
