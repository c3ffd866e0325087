// SPDX-License-Identifier: Apache-2.0
package dev.hearth.domain.ssh;

import dev.hearth.domain.checksum.Sha256;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * An SSH host key as stored in known_hosts.
 *
 * @param type the first field of the key blob (RFC 4253, 6.6), such as {@code ssh-ed25519}
 */
public record SshPublicKey(String type, String base64) {
    /** The signature algorithms to offer, best first. RSA with SHA-1 is excluded. */
    private static final List<String> ALGORITHMS = List.of(
            "ssh-ed25519",
            "ecdsa-sha2-nistp256",
            "ecdsa-sha2-nistp384",
            "ecdsa-sha2-nistp521",
            "rsa-sha2-512",
            "rsa-sha2-256");

    /**
     * Returns the comma-separated host key algorithms to offer. Pinned types come first, so that a server with several
     * keys presents the known one.
     */
    public static String preferredAlgorithms(Collection<SshPublicKey> pinned) {
        Map<Boolean, List<String>> byPinned = ALGORITHMS.stream()
                .collect(Collectors.partitioningBy(algorithm -> pinned.stream()
                        .anyMatch(key -> key.type().equals(algorithm.startsWith("rsa-") ? "ssh-rsa" : algorithm))));
        return Stream.of(true, false)
                .flatMap(isPinned -> byPinned.getOrDefault(isPinned, List.of()).stream())
                .collect(Collectors.joining(","));
    }

    /**
     * Parses a key.
     *
     * @param blob the wire format: a 4-byte length, the type, and the key material
     */
    public static SshPublicKey of(byte[] blob) {
        int length = blob.length < 4 ? -1 : ((blob[2] & 0xff) << 8) | (blob[3] & 0xff);
        if (length < 1 || blob[0] != 0 || blob[1] != 0 || length > blob.length - 4) {
            throw new IllegalArgumentException("Invalid SSH public key");
        }
        return new SshPublicKey(
                new String(blob, 4, length, StandardCharsets.US_ASCII),
                Base64.getEncoder().encodeToString(blob));
    }

    /** Returns the fingerprint as {@code ssh-keygen -lf} prints it: SHA256 in Base64 without padding. */
    public String fingerprint() {
        byte[] digest = Sha256.newDigest().digest(Base64.getDecoder().decode(base64));
        return "SHA256:" + Base64.getEncoder().withoutPadding().encodeToString(digest);
    }
}
