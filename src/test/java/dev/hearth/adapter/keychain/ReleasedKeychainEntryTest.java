// SPDX-License-Identifier: Apache-2.0
package dev.hearth.adapter.keychain;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.hearth.adapter.storage.FolderClusterStore;
import dev.hearth.compatibility.ReleasedFixtures;
import dev.hearth.domain.cluster.SecretRetentionPolicy;
import dev.hearth.domain.secret.Secret;
import dev.hearth.domain.secret.SecretRef;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Reads a keychain entry in the format that the first release wrote. It is not in the package of the other
 * compatibility tests because it needs package-private access.
 */
class ReleasedKeychainEntryTest {
    @Test
    void reusesSecretsOnlyForHostsTheyWereStoredFor(@TempDir Path directory) throws Exception {
        FolderClusterStore clusters = new FolderClusterStore(ReleasedFixtures.copy("data/clusters", directory));
        KeychainBackend vault =
                new SingleEntryVault("home-1187843b", Files.readString(ReleasedFixtures.path("keychain-entry.json")));

        Map<SecretRef, Secret> secrets = SecretRetentionPolicy.selectForReuse(
                new SystemKeychain(clusters, vault).read("home").orElseThrow(), clusters.load("home"));

        assertEquals(Secret.of("practice"), secrets.get(SecretRef.sshPassword("node1")));
        assertEquals(Secret.of("practice"), secrets.get(SecretRef.sudoPassword("node3")));
        assertEquals(Secret.of("throw-away DNS credential"), secrets.get(SecretRef.dnsCredential()));
        assertEquals(Secret.of("throw-away Git token"), secrets.get(SecretRef.gitToken()));
        assertEquals(Secret.of("throw-away kit passphrase for fixtures"), secrets.get(SecretRef.recoveryPassphrase()));
        assertFalse(
                secrets.containsKey(SecretRef.sudoPassword("node4")),
                "node4 joined the plan after the entry was stored");
        assertFalse(secrets.containsKey(new SecretRef("sudo-password")), "the shared password would apply to node4");
    }

    private record SingleEntryVault(String storedAccount, String storedContent) implements KeychainBackend {
        @Override
        public String get(String account) {
            assertEquals(storedAccount, account);
            return storedContent;
        }

        @Override
        public void set(String account, String content) {
            throw new AssertionError("reading must not write");
        }

        @Override
        public void delete(String account) {
            throw new AssertionError("reading must not delete");
        }
    }
}
