// SPDX-License-Identifier: Apache-2.0
package dev.hearth.adapter.keychain;

import dev.hearth.domain.problem.ProblemException;
import dev.hearth.domain.secret.Secret;
import dev.hearth.domain.secret.SecretRef;
import dev.hearth.port.ClusterStore;
import dev.hearth.port.Keychain;
import dev.hearth.support.AtomicFile;
import dev.hearth.support.FileErrors;
import dev.hearth.support.OperatingSystem;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/**
 * Stores each cluster's secrets in one keychain entry, as a JSON object in the same format as the {@code --secrets}
 * file.
 *
 * <p>The entry's name is recorded in the file {@code keychain} in the cluster's folder. That avoids an unlock prompt
 * when nothing is stored, and lets the entry follow a renamed cluster.
 */
public final class SystemKeychain implements Keychain {
    private static final String MARKER_FILE = "keychain";
    private final ClusterStore clusters;
    private final KeychainBackend backend;

    public SystemKeychain(ClusterStore clusters) {
        this(clusters, systemBackend());
    }

    SystemKeychain(ClusterStore clusters, KeychainBackend backend) {
        this.clusters = clusters;
        this.backend = backend;
    }

    private static KeychainBackend systemBackend() {
        return OperatingSystem.current() == OperatingSystem.WINDOWS
                ? new SplittingKeychainBackend(
                        new JavaKeyringBackend(), SplittingKeychainBackend.CREDENTIAL_MANAGER_MAX_LENGTH)
                : new JavaKeyringBackend();
    }

    @Override
    public boolean isEnabledFor(String cluster) throws ProblemException {
        return findAccount(cluster).isPresent();
    }

    @Override
    public Optional<Map<SecretRef, Secret>> read(String cluster) throws ProblemException, InterruptedException {
        Optional<String> account = findAccount(cluster);
        return account.isEmpty() ? Optional.empty() : Optional.of(KeychainEntryJson.read(backend.get(account.get())));
    }

    @Override
    public void store(String cluster, Map<SecretRef, Secret> secrets) throws ProblemException, InterruptedException {
        Optional<String> existingAccount = findAccount(cluster);
        String account = existingAccount.orElseGet(
                () -> cluster.strip() + "-" + UUID.randomUUID().toString().substring(0, 8));
        backend.set(account, KeychainEntryJson.write(secrets));
        if (existingAccount.isEmpty()) {
            Path markerFile = markerFile(cluster);
            try {
                AtomicFile.replace(markerFile, account.getBytes(StandardCharsets.UTF_8));
            } catch (IOException e) {
                backend.delete(account);
                throw FileErrors.unwritable(markerFile, e);
            }
        }
    }

    @Override
    public void remove(String cluster) throws ProblemException, InterruptedException {
        Optional<String> account = findAccount(cluster);
        if (account.isPresent()) {
            Path markerFile = markerFile(cluster);
            try {
                Files.deleteIfExists(markerFile);
            } catch (IOException e) {
                throw FileErrors.unwritable(markerFile, e);
            }
            backend.delete(account.get());
        }
    }

    private Path markerFile(String cluster) throws ProblemException {
        return clusters.folder(cluster).resolve(MARKER_FILE);
    }

    private Optional<String> findAccount(String cluster) throws ProblemException {
        Path markerFile = markerFile(cluster);
        try {
            return Files.exists(markerFile)
                    ? Optional.of(Files.readString(markerFile).strip())
                    : Optional.empty();
        } catch (IOException e) {
            throw FileErrors.unwritable(markerFile, e);
        }
    }
}
