// SPDX-License-Identifier: Apache-2.0
package dev.hearth.port;

import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.domain.secret.Secret;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Base64;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;

/** The user's own kubeconfig file. */
public interface Kubeconfigs {
    /** {@code ~/.kube/config}, or the first of KUBECONFIG. */
    Path defaultFile();

    /** Whether context {@code name} is there with the same server and credentials. */
    boolean contains(Path file, String name, Secret kubeconfig) throws ProblemException;

    /**
     * Adds or replaces cluster, user and context called {@code name}; all else stays. The file is 0600.
     *
     * @return the backup of what was there before; empty when there was no file
     * @throws ProblemException KUBECONFIG_UNREADABLE when the file is there and is none: it stays as it is
     */
    Optional<Path> merge(Path file, String name, Secret kubeconfig) throws ProblemException;

    /** Whether the user's own file has a cluster too, as the kubeconfig {@code own} in its folder has it. */
    default boolean merged(Path own, String name) {
        try {
            return !own.equals(defaultFile()) && contains(defaultFile(), name, load(own));
        } catch (ProblemException e) {
            return false;
        }
    }

    /**
     * As {@link #merge}, into the one in a cluster's folder; and into the user's own where that has it too: nobody else
     * would renew it there.
     */
    default void renew(Path own, String name, Secret kubeconfig) throws ProblemException {
        boolean merged = merged(own, name);
        merge(own, name, kubeconfig);
        if (merged) {
            try {
                merge(defaultFile(), name, kubeconfig);
            } catch (ProblemException e) {
                // One that only its owner may write is its owner's to renew; Hearth has what it needs.
            }
        }
    }

    /**
     * A whole kubeconfig, as the one in a cluster's folder.
     *
     * @throws ProblemException KUBECONFIG_UNREADABLE when it is not there or cannot be read
     */
    default Secret load(Path file) throws ProblemException {
        try {
            return Secret.of(Files.readAllBytes(file));
        } catch (IOException e) {
            throw Problem.blocking(ProblemCode.KUBECONFIG_UNREADABLE, Map.of("file", file.toString()))
                    .detail(String.valueOf(e.getMessage()))
                    .asException();
        }
    }

    /**
     * Who signs the certificates of the cluster that a whole kubeconfig is for: clusters of the same name differ by
     * that.
     *
     * @return SHA-256 of its certificate; empty when there is no such file, or none in it
     */
    default Optional<String> authority(Path file) {
        try {
            return load(file)
                    .revealText()
                    .lines()
                    .map(String::strip)
                    .filter(line -> line.startsWith("certificate-authority-data:"))
                    .findFirst()
                    .map(line -> Base64.getDecoder()
                            .decode(line.substring(line.indexOf(':') + 1)
                                    .replace("\"", "")
                                    .strip()))
                    .map(certificate -> HexFormat.of().formatHex(sha256(certificate)));
        } catch (ProblemException | IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    private static byte[] sha256(byte[] certificate) {
        try {
            return MessageDigest.getInstance("SHA-256").digest(certificate);
        } catch (NoSuchAlgorithmException e) {
            throw new AssertionError("every JDK has SHA-256", e);
        }
    }

    /**
     * Takes a whole kubeconfig out of use, and keeps it beside; nothing when it is not there.
     *
     * @throws ProblemException STORE_UNWRITABLE
     */
    void putAway(Path file) throws ProblemException;

    /**
     * Deletes a whole kubeconfig, as the one in a cluster's folder; nothing when it is not there.
     *
     * @throws ProblemException STORE_UNWRITABLE
     */
    default void delete(Path file) throws ProblemException {
        try {
            Files.deleteIfExists(file);
        } catch (IOException e) {
            throw Problem.blocking(ProblemCode.STORE_UNWRITABLE, Map.of("path", file.toString()))
                    .detail(String.valueOf(e.getMessage()))
                    .asException();
        }
    }
}
