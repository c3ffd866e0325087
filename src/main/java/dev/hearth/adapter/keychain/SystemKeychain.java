// SPDX-License-Identifier: Apache-2.0
package dev.hearth.adapter.keychain;

import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.domain.secret.Secret;
import dev.hearth.domain.secret.SecretRef;
import dev.hearth.port.AtomicFile;
import dev.hearth.port.ClusterStore;
import dev.hearth.port.Keychain;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/**
 * One entry a cluster: a JSON object of names and values, as the file for {@code --secrets} has them. The cluster's
 * folder has the entry's name in the file {@code keychain}, so that nobody is asked to unlock a keychain that holds
 * nothing, and a new name takes the entry along.
 */
public final class SystemKeychain implements Keychain {
    private static final String MARK = "keychain";
    private final ClusterStore clusters;
    private final Vault vault;

    public SystemKeychain(ClusterStore clusters) {
        this(clusters, new SystemVault());
    }

    SystemKeychain(ClusterStore clusters, Vault vault) {
        this.clusters = clusters;
        this.vault = vault;
    }

    @Override
    public boolean keeps(String cluster) throws ProblemException {
        return account(cluster).isPresent();
    }

    @Override
    public Optional<Map<SecretRef, Secret>> read(String cluster) throws ProblemException, InterruptedException {
        Optional<String> account = account(cluster);
        return account.isEmpty() ? Optional.empty() : Optional.of(Entry.read(vault.get(account.get())));
    }

    @Override
    public void keep(String cluster, Map<SecretRef, Secret> secrets) throws ProblemException, InterruptedException {
        Optional<String> known = account(cluster);
        String account = known.orElseGet(
                () -> cluster.strip() + "-" + UUID.randomUUID().toString().substring(0, 8));
        vault.set(account, Entry.of(secrets));
        if (known.isEmpty()) {
            Path mark = mark(cluster);
            try {
                AtomicFile.replace(mark, account.getBytes(StandardCharsets.UTF_8));
            } catch (IOException e) {
                vault.delete(account);
                throw unwritable(mark, e);
            }
        }
    }

    @Override
    public void remove(String cluster) throws ProblemException, InterruptedException {
        Optional<String> account = account(cluster);
        if (account.isPresent()) {
            Path mark = mark(cluster);
            try {
                Files.deleteIfExists(mark);
            } catch (IOException e) {
                throw unwritable(mark, e);
            }
            vault.delete(account.get());
        }
    }

    private Path mark(String cluster) throws ProblemException {
        return clusters.folder(cluster).resolve(MARK);
    }

    private Optional<String> account(String cluster) throws ProblemException {
        Path mark = mark(cluster);
        try {
            return Files.exists(mark) ? Optional.of(Files.readString(mark).strip()) : Optional.empty();
        } catch (IOException e) {
            throw unwritable(mark, e);
        }
    }

    private static ProblemException unwritable(Path path, IOException cause) {
        return new ProblemException(
                Problem.blocking(ProblemCode.STORE_UNWRITABLE, Map.of("path", path.toString()))
                        .detail(cause.toString()),
                cause);
    }
}
