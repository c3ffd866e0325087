// SPDX-License-Identifier: Apache-2.0
package dev.hearth.adapter.ssh;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearth.domain.cluster.SshAccess.Login.KeyFile;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.domain.secret.SecretRef;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** What people take for the key that they log in with. */
class KeyFileTest {
    /** By OpenSSH 9.2: ssh-keygen -t ed25519 -Z chacha20-poly1305@openssh.com; a key of nobody's, as the others. */
    private static final String CHACHA = """
            -----BEGIN OPENSSH PRIVATE KEY-----
            b3BlbnNzaC1rZXktdjEAAAAAHWNoYWNoYTIwLXBvbHkxMzA1QG9wZW5zc2guY29tAAAABm
            JjcnlwdAAAABgAAAAQxK8gC+uh5ZJqvzr0WiGchAAAABAAAAABAAAAMwAAAAtzc2gtZWQy
            NTUxOQAAACCj1+rTKwdKQBMQvbpZe1iRRKAiT3egod1hb7FxlUsyhwAAAJDjEo7xnN5JZc
            Bz+ForFUku0w7fu+uR+w1cs98MdhEgJ5zilBMcfSWRxp02fhz3KlM33Q+L6Q4+aHKkAN+a
            yyx4cZbbkHMzL9hWmv89330CBVJSyAixS2CAKL2CwkKwn/Fk4YUwtufGE2dO65CrTcFDCO
            rBTuqRuPqYW0cliZuX8gQYIS2Ph39sV1mA3mctnnXiKuC5MHsXi6FXpZwLOXVL
            -----END OPENSSH PRIVATE KEY-----
            """;

    /** By PuTTYgen 0.78, in the form of before and, locked, in that of today. */
    private static final String PUTTY = """
            PuTTY-User-Key-File-2: ssh-ed25519
            Encryption: none
            Comment: root@vm
            Public-Lines: 2
            AAAAC3NzaC1lZDI1NTE5AAAAIJbizYnO/eveNmtW6O0MAPruSC8wWDo9etZ1VwK/
            j/zT
            Private-Lines: 1
            AAAAIK1EvPBSf9lIJa6JVPiWV7vj4sGA2wH1f9Db815ZNWqR
            Private-MAC: b68603fe440f99ed012b68caba3c0cf463b10810
            """;

    private static final String PUTTY_LOCKED = """
            PuTTY-User-Key-File-3: ssh-ed25519
            Encryption: aes256-cbc
            Comment: root@vm
            Public-Lines: 2
            AAAAC3NzaC1lZDI1NTE5AAAAIJbizYnO/eveNmtW6O0MAPruSC8wWDo9etZ1VwK/
            j/zT
            Key-Derivation: Argon2id
            Argon2-Memory: 8192
            Argon2-Passes: 1
            Argon2-Parallelism: 1
            Argon2-Salt: 5feb3da181e928fa382c8221df6f0617
            Private-Lines: 1
            Xsc3Rb0syMZIm88tpJom7Kv1mQYAbMIKqMr9H5D3btMYPU590FxLUphd0q45fYYD
            Private-MAC: 1c679ac554c82f7a94c2fda9fa047f6873f4b69eb9b3de9d4b874f4a71707cac
            """;

    @TempDir
    private Path folder;

    private final Logins logins = new Logins(new MemorySecrets(), Optional::empty);

    private Path file(String text) throws IOException {
        return Files.writeString(folder.resolve("key"), text);
    }

    private boolean locked(Path file) throws ProblemException {
        return logins.locked(new KeyFile(file.toString(), SecretRef.keyPassphrase("any")));
    }

    private void assertWrong(String code, Path file) {
        Problem problem =
                assertThrows(ProblemException.class, () -> locked(file), code).problem();
        assertEquals(ProblemCode.SSH_KEY_UNREADABLE, problem.code());
        assertEquals(Map.of("path", file.toString(), "code", code), problem.args());
    }

    @Test
    void whatIsNoPrivateKeyIsCalledWhatItIs() throws Exception {
        assertWrong("missing", folder.resolve("absent"));
        assertWrong("folder", folder);
        assertWrong("empty", file(" \n\n"));
        assertWrong("public", file("ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIJbi me@desk\n"));
        assertWrong("public", file("ssh-ed25519-cert-v01@openssh.com AAAAIHNzaC1lZDI1NTE5LWNlcnQ me@desk\n"));
        assertWrong("public", file("---- BEGIN SSH2 PUBLIC KEY ----\n"));
        assertWrong("certificate", file("-----BEGIN CERTIFICATE-----\nMIIC\n-----END CERTIFICATE-----\n"));
        assertWrong("format", file("Dear diary\n"));
        assertWrong("format", file("x".repeat(1 << 17)));
    }

    @Test
    void aKeyThatCannotBeUsedIsCalledWhatItIs() throws Exception {
        assertWrong("lock", file(CHACHA));
        assertWrong("lock", file(PUTTY_LOCKED));
        assertWrong("token", file(token("sk-ssh-ed25519@openssh.com")));
        assertWrong("token", file(token("sk-ecdsa-sha2-nistp256@openssh.com")));
        assertWrong("format", file(token("ssh-of-tomorrow")));
        assertWrong("dsa", TestKeys.openSsh(folder.resolve("dsa"), TestKeys.pair("ssh-dss", 1024), null));
        Path locked = TestKeys.openSsh(folder.resolve("locked"), TestKeys.ED25519, "open sesame");
        assertWrong("format", file(Files.readString(locked).substring(0, 120)));
    }

    @Test
    void aKeyIsOneWhoeverWroteItAndOnWhateverSystem() throws Exception {
        assertFalse(locked(file(PUTTY)));
        Path own = TestKeys.openSsh(folder.resolve("own"), TestKeys.ED25519, null);
        assertFalse(
                locked(file("\n".repeat(100) + Files.readString(own))),
                "what it is stands in its first line that says anything");
        assertFalse(locked(file("\n" + Files.readString(own).replace("\n", "\r\n"))));
        assertTrue(locked(TestKeys.openSsh(folder.resolve("locked"), TestKeys.ED25519, "open sesame")));
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "there are no POSIX permissions")
    void aKeyThatOthersMayReadIsSaidAndUsed() throws Exception {
        Path file = TestKeys.openSsh(folder.resolve("own"), TestKeys.ED25519, null);
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-r-----"));
        assertFalse(locked(file));
        Problem exposed = KeyText.exposed(file.toString()).orElseThrow();
        assertEquals(ProblemCode.SSH_KEY_EXPOSED, exposed.code());
        assertFalse(exposed.blocks());
        assertEquals(Map.of("path", file.toString(), "found", "rw-r-----"), exposed.args());
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
        assertEquals(Optional.empty(), KeyText.exposed(file.toString()));
        assertEquals(Optional.empty(), KeyText.exposed(folder.resolve("absent").toString()));
    }

    /**
     * As ssh-keygen -t ed25519-sk writes it (OpenSSH, PROTOCOL.key and PROTOCOL.u2f), with nothing of worth in its
     * private half.
     */
    private static String token(String kind) throws IOException {
        ByteArrayOutputStream half = new ByteArrayOutputStream();
        try (DataOutputStream out = new DataOutputStream(half)) {
            for (String part : new String[] {kind, "k".repeat(32), "ssh:"}) {
                string(out, part.getBytes(StandardCharsets.US_ASCII));
            }
        }
        ByteArrayOutputStream whole = new ByteArrayOutputStream();
        try (DataOutputStream out = new DataOutputStream(whole)) {
            out.write("openssh-key-v1\0".getBytes(StandardCharsets.US_ASCII));
            for (String part : new String[] {"none", "none", ""}) {
                string(out, part.getBytes(StandardCharsets.US_ASCII));
            }
            out.writeInt(1);
            string(out, half.toByteArray());
            string(out, new byte[160]);
        }
        return "-----BEGIN OPENSSH PRIVATE KEY-----\n"
                + Base64.getMimeEncoder(70, new byte[] {'\n'}).encodeToString(whole.toByteArray())
                + "\n-----END OPENSSH PRIVATE KEY-----\n";
    }

    private static void string(DataOutputStream out, byte[] bytes) throws IOException {
        out.writeInt(bytes.length);
        out.write(bytes);
    }
}
