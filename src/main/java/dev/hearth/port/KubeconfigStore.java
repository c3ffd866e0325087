// SPDX-License-Identifier: Apache-2.0
package dev.hearth.port;

import dev.hearth.domain.checksum.Sha256;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.domain.secret.Secret;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.Optional;

/** Manages the user's kubeconfig file and the kubeconfigs in cluster folders. */
public interface KubeconfigStore {
    /** Returns {@code ~/.kube/config}, or the first entry of KUBECONFIG. */
    Path defaultFile();

    /** Returns whether the context {@code name} exists with the same server and credentials. */
    boolean contains(Path file, String name, Secret kubeconfig) throws ProblemException;

    /**
     * Adds or replaces the cluster, user and context called {@code name}, and keeps everything else. The file gets mode
     * 0600.
     *
     * @return the backup of the previous file; empty if there was none
     * @throws ProblemException KUBECONFIG_UNREADABLE if the file exists but is not a kubeconfig; it is left unchanged
     */
    Optional<Path> merge(Path file, String name, Secret kubeconfig) throws ProblemException;

    /**
     * Returns whether the user's default kubeconfig also contains the cluster, with the same settings as the kubeconfig
     * in the cluster's folder.
     */
    default boolean isMergedIntoDefault(Path clusterFile, String name) {
        try {
            return !clusterFile.equals(defaultFile()) && contains(defaultFile(), name, load(clusterFile));
        } catch (ProblemException e) {
            return false;
        }
    }

    /**
     * Merges a renewed kubeconfig (see {@link #merge}) into the file in the cluster's folder. If the user's default
     * kubeconfig contains the cluster, that file is updated too, because nothing else would renew the credentials
     * there.
     */
    default void renew(Path clusterFile, String name, Secret kubeconfig) throws ProblemException {
        boolean merged = isMergedIntoDefault(clusterFile, name);
        merge(clusterFile, name, kubeconfig);
        if (merged) {
            try {
                merge(defaultFile(), name, kubeconfig);
            } catch (ProblemException e) {
                // If the default kubeconfig is not writable, the user has to renew it. Hearth itself uses the copy in
                // the cluster's folder.
            }
        }
    }

    /**
     * Reads a whole kubeconfig, such as the one in a cluster's folder.
     *
     * @throws ProblemException KUBECONFIG_UNREADABLE if it is missing or unreadable
     */
    Secret load(Path file) throws ProblemException;

    /**
     * Identifies the CA of the cluster that a kubeconfig is for, which distinguishes clusters with the same name.
     *
     * @return the SHA-256 of the CA certificate; empty if the file or the certificate is missing
     */
    default Optional<String> caFingerprint(Path file) {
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
                    .map(Sha256::hexOf);
        } catch (ProblemException | IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    /**
     * Takes a kubeconfig out of use and keeps it as a backup in the same folder. It does nothing if the file is
     * missing.
     *
     * @throws ProblemException STORE_UNWRITABLE
     */
    void archive(Path file) throws ProblemException;

    /**
     * Deletes a whole kubeconfig, such as the one in a cluster's folder, if it exists.
     *
     * @throws ProblemException STORE_UNWRITABLE
     */
    default void delete(Path file) throws ProblemException {
        try {
            Files.deleteIfExists(file);
        } catch (IOException e) {
            throw Problem.blocking(ProblemCode.STORE_UNWRITABLE)
                    .withArg("path", file)
                    .withDetail(String.valueOf(e.getMessage()))
                    .asException();
        }
    }
}
