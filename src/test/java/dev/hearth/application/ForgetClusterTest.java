// SPDX-License-Identifier: Apache-2.0
package dev.hearth.application;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearth.adapter.storage.FolderClusterStore;
import dev.hearth.application.ForgetCluster.StoredSecret;
import dev.hearth.application.run.InMemoryJournalStore;
import dev.hearth.application.run.JournalStore;
import dev.hearth.domain.cluster.ClusterDraft;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.domain.secret.Secret;
import dev.hearth.domain.secret.SecretRef;
import dev.hearth.engine.state.JournalEntry;
import dev.hearth.port.ClusterStore;
import dev.hearth.port.Keychain;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

class ForgetClusterTest {
    @TempDir
    Path root;

    private final Set<String> inKeychain = new HashSet<>();
    private Optional<Problem> keychainFailure = Optional.empty();
    private Optional<Problem> journalFailure = Optional.empty();
    private ClusterStore clusters;
    private ForgetCluster forget;

    @BeforeEach
    void createClusters() throws Exception {
        clusters = new FolderClusterStore(root.resolve("clusters"));
        clusters.save(ClusterDraft.empty().withName("home"));
        clusters.save(ClusterDraft.empty().withName("attic"));
        forget = new ForgetCluster(clusters, new Journals(), new FakeKeychain());
    }

    private List<String> names() throws ProblemException {
        return clusters.list().stream()
                .map(ClusterStore.StoredCluster::name)
                .sorted()
                .toList();
    }

    @Test
    void listsFilesAndSecrets() throws Exception {
        assertEquals(List.of(), forget.inspect("home").secrets());
        for (String file : List.of("argocd-admin-password", "deploy-key", "home.kit.age", "kubeconfig")) {
            Files.createFile(clusters.folder("home").resolve(file));
        }
        inKeychain.add("home");
        ForgetCluster.Inventory inventory = forget.inspect("home");
        assertEquals(
                List.of("argocd-admin-password", "deploy-key", "draft.yaml", "home.kit.age", "kubeconfig"),
                inventory.entries());
        assertEquals(List.of(StoredSecret.values()), inventory.secrets());
    }

    @Test
    void deletesOnlyThatClusterAndItsKeychainEntry() throws Exception {
        Path folder = clusters.folder("home");
        Files.createFile(Files.createDirectories(folder.resolve("repository.git/objects"))
                .resolve("pack"));
        inKeychain.addAll(List.of("home", "attic"));
        forget.forget("home");
        assertFalse(Files.exists(folder));
        assertEquals(List.of("attic"), names());
        assertEquals(Set.of("attic"), inKeychain);
    }

    @Test
    @DisabledOnOs(OS.WINDOWS)
    void doesNotFollowSymbolicLinks() throws Exception {
        Path outside = Files.createFile(
                Files.createDirectories(root.resolve("outside")).resolve("file"));
        Files.createSymbolicLink(clusters.folder("home").resolve("link"), outside.getParent());
        forget.forget("home");
        assertTrue(Files.exists(outside));
    }

    @Test
    void keepsClusterDuringRunOrIfKeychainIsLocked() throws Exception {
        inKeychain.add("home");
        Files.createFile(clusters.folder("home").resolve("journal.jsonl"));
        journalFailure = Optional.of(Problem.blocking(ProblemCode.JOURNAL_BUSY, Map.of()));
        assertEquals(
                ProblemCode.JOURNAL_BUSY,
                assertThrows(ProblemException.class, () -> forget.forget("home"))
                        .problem()
                        .code());
        assertEquals(Set.of("home"), inKeychain);
        journalFailure = Optional.empty();
        keychainFailure = Optional.of(Problem.blocking(ProblemCode.KEYCHAIN_SILENT, Map.of()));
        assertEquals(
                ProblemCode.KEYCHAIN_SILENT,
                assertThrows(ProblemException.class, () -> forget.forget("home"))
                        .problem()
                        .code());
        assertEquals(List.of("attic", "home"), names());
    }

    private final class Journals implements JournalStore {
        @Override
        public OpenJournal open(String cluster) throws ProblemException {
            if (journalFailure.isPresent()) {
                throw journalFailure.get().asException();
            }
            return new InMemoryJournalStore().open(cluster);
        }

        @Override
        public List<JournalEntry> history(String cluster) {
            return List.of();
        }
    }

    private final class FakeKeychain implements Keychain {
        @Override
        public boolean isEnabledFor(String cluster) {
            return inKeychain.contains(cluster);
        }

        @Override
        public Optional<Map<SecretRef, Secret>> read(String cluster) {
            throw new AssertionError("Reading would prompt the user to unlock the keychain");
        }

        @Override
        public void store(String cluster, Map<SecretRef, Secret> secrets) {
            inKeychain.add(cluster);
        }

        @Override
        public void remove(String cluster) throws ProblemException {
            if (keychainFailure.isPresent()) {
                throw keychainFailure.get().asException();
            }
            inKeychain.remove(cluster);
        }
    }
}
