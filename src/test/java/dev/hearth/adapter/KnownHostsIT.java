// SPDX-License-Identifier: Apache-2.0
package dev.hearth.adapter;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.domain.ssh.SshPublicKey;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class KnownHostsIT {
    private static final SshPublicKey ED25519_KEY =
            new SshPublicKey("ssh-ed25519", "AAAAC3NzaC1lZDI1NTE5AAAAIAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA");
    private static final SshPublicKey RSA_KEY = new SshPublicKey("ssh-rsa", "AAAAB3NzaC1yc2EAAAADAQABAAAAAQA=");

    @TempDir
    private Path folder;

    @Test
    void bracketsHostNameForNonDefaultPort() {
        assertEquals("node1.lan", KnownHosts.hostEntryName("Node1.LAN", 22));
        assertEquals("[node1.lan]:2222", KnownHosts.hostEntryName("node1.lan", 2222));
    }

    @Test
    void writesPinAsOneLineInOwnerOnlyFile() throws Exception {
        Path file = folder.resolve("new/known_hosts");
        new KnownHosts(file).pin("node1", ED25519_KEY);
        assertEquals(List.of("node1 ssh-ed25519 " + ED25519_KEY.base64()), Files.readAllLines(file));
        assertEquals("rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(file)));
        assertEquals(List.of(ED25519_KEY), new KnownHosts(file).pinnedKeys("node1"));
    }

    @Test
    void pinReplacesOnlyKeysOfSameHost() throws Exception {
        Path file = folder.resolve("known_hosts");
        Files.writeString(
                file,
                "# mine\nnode1,node2 ssh-rsa " + RSA_KEY.base64()
                        + " comment\n@revoked node1 ssh-rsa AAAA\nnode1 ssh-rsa X\n\nodd\n");
        KnownHosts knownHosts = new KnownHosts(file);
        knownHosts.pin("node1", ED25519_KEY);
        assertEquals(
                List.of(
                        "# mine",
                        "node2 ssh-rsa " + RSA_KEY.base64(),
                        "@revoked node1 ssh-rsa AAAA",
                        "",
                        "odd",
                        "node1 ssh-ed25519 " + ED25519_KEY.base64()),
                Files.readAllLines(file));
        assertEquals(List.of(ED25519_KEY), knownHosts.pinnedKeys("node1"));
        assertEquals(List.of(RSA_KEY), knownHosts.pinnedKeys("node2"));
        try (var entries = Files.list(folder)) {
            assertEquals(1, entries.count());
        }
    }

    @Test
    void failsOnUnreadableFile() throws Exception {
        Path file = Files.createDirectory(folder.resolve("known_hosts"));
        assertEquals(
                ProblemCode.STORE_UNWRITABLE,
                assertThrows(ProblemException.class, () -> new KnownHosts(file).pinnedKeys("node1"))
                        .problem()
                        .code());
        assertEquals(
                ProblemCode.STORE_UNWRITABLE,
                assertThrows(ProblemException.class, () -> new KnownHosts(file).pin("node1", ED25519_KEY))
                        .problem()
                        .code());
    }

    @Test
    void fingerprintMatchesSshKeygen() {
        // The expected value is the output of ssh-keygen -lf for github.com's published Ed25519 key.
        String github = "AAAAC3NzaC1lZDI1NTE5AAAAIOMqqnkVzrm0SdG6UOoqKLsabgH5C9okWi0dh2l9GKJl";
        SshPublicKey key = SshPublicKey.of(Base64.getDecoder().decode(github));
        assertEquals(new SshPublicKey("ssh-ed25519", github), key);
        assertEquals("SHA256:+DiY3wvvV6TuJJhbpZisF/zLDA0zPMSvHdkr4UvCOqU", key.fingerprint());
    }
}
