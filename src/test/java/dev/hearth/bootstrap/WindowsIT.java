// SPDX-License-Identifier: Apache-2.0
package dev.hearth.bootstrap;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.jna.platform.win32.Advapi32Util;
import dev.hearth.adapter.keychain.SystemKeychain;
import dev.hearth.adapter.storage.FolderClusterStore;
import dev.hearth.adapter.storage.SecretsFile;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.domain.secret.Secret;
import dev.hearth.domain.secret.SecretRef;
import dev.hearth.port.Keychain;
import dev.hearth.support.AtomicFile;
import dev.hearth.support.WindowsAcl;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.AclEntry;
import java.nio.file.attribute.AclEntryFlag;
import java.nio.file.attribute.AclEntryPermission;
import java.nio.file.attribute.AclEntryType;
import java.nio.file.attribute.AclFileAttributeView;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Tests the code that calls Windows itself. The {@code platform} Maven profile and {@code installers/wine} run it. */
@Tag("windows")
@EnabledOnOs(OS.WINDOWS)
@Tag("platform")
class WindowsIT {
    private static final byte[] SECRETS = "sudo-password: canary\n".getBytes(StandardCharsets.UTF_8);

    @TempDir
    Path folder;

    @Test
    void replacesFileOnceAnotherReaderClosesIt() throws Exception {
        Path file = Files.writeString(folder.resolve("draft.yaml"), "old");
        try (InputStream reader = new FileInputStream(file.toFile())) {
            AtomicFile.replace(
                    file,
                    SECRETS,
                    temporary -> CompletableFuture.delayedExecutor(300, TimeUnit.MILLISECONDS)
                            .execute(() -> close(reader)));
        }
        assertEquals(new String(SECRETS, StandardCharsets.UTF_8), Files.readString(file));
    }

    @Test
    void newFileIsOwnerOnlyInSharedFolder() throws Exception {
        letEveryoneRead(folder);
        Path file = folder.resolve("secrets.yaml");
        AtomicFile.replace(file, SECRETS);
        assertEquals(List.of(), WindowsAcl.findOtherAccounts(file));
        assertEquals(1, SecretsFile.read(file).size());
    }

    @Test
    void rejectsSecretsFileThatEveryoneCanRead() throws Exception {
        Path file = Files.write(folder.resolve("secrets.yaml"), SECRETS);
        letEveryoneRead(file);
        ProblemException thrown = assertThrows(ProblemException.class, () -> SecretsFile.read(file));
        assertEquals(ProblemCode.SECRETS_FILE_EXPOSED, thrown.problem().code());
        AtomicFile.restrictToOwner(file);
        assertEquals(1, SecretsFile.read(file).size());
    }

    @Test
    void storesSecretsBeyondSizeLimitOfCredentialManager() throws Exception {
        Keychain keychain = new SystemKeychain(new FolderClusterStore(folder));
        Map<SecretRef, Secret> secrets = Map.of(new SecretRef("sudo-password"), Secret.of("ü".repeat(4000)));
        keychain.store("home", secrets);
        try {
            assertTrue(keychain.isEnabledFor("home"));
            assertEquals(Optional.of(secrets), keychain.read("home"));
        } finally {
            keychain.remove("home");
        }
        assertFalse(keychain.isEnabledFor("home"));
    }

    private static void letEveryoneRead(Path path) throws IOException {
        AclFileAttributeView view = Files.getFileAttributeView(path, AclFileAttributeView.class);
        List<AclEntry> acl = new ArrayList<>(view.getAcl());
        acl.add(AclEntry.newBuilder()
                .setType(AclEntryType.ALLOW)
                .setPrincipal(path.getFileSystem()
                        .getUserPrincipalLookupService()
                        .lookupPrincipalByName(Advapi32Util.getAccountBySid("S-1-1-0").name))
                .setPermissions(AclEntryPermission.READ_DATA)
                .setFlags(Files.isDirectory(path) ? Set.of(AclEntryFlag.FILE_INHERIT) : Set.of())
                .build());
        view.setAcl(acl);
    }

    private static void close(InputStream stream) {
        try {
            stream.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
