// SPDX-License-Identifier: Apache-2.0
package dev.hearth.adapter.ssh;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearth.domain.cluster.SshAccess;
import dev.hearth.domain.problem.ProblemException;
import java.io.IOException;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Tests that an interrupted caller aborts its connection attempt. The server here accepts connections and never
 * responds.
 */
@Timeout(60)
class SshInterruptIT extends AbstractSshTest {
    /** Timeouts so long that only the interrupt can end an attempt. */
    private static final SshSettings LONG_TIMEOUTS = new SshSettings(
            Duration.ofMinutes(5),
            Duration.ofMinutes(10),
            Duration.ofSeconds(5),
            2,
            1,
            8,
            2 << 20,
            Duration.ofSeconds(60));

    @Test
    void interruptAbortsHandshakeAndReleasesPermit() throws Exception {
        try (ServerSocket unresponsive = new ServerSocket(0)) {
            JschRemoteHosts hosts = newClient(LONG_TIMEOUTS);
            SshAccess access = new SshAccess("127.0.0.1", unresponsive.getLocalPort(), "user", BY_PASSWORD, null, null);
            for (int round = 0; round < 2; round++) {
                // Only one handshake may run at a time, so the second starts only if the first released its permit.
                assertInterruptClosesConnection(unresponsive, () -> hosts.connect(access));
            }
            assertInterruptClosesConnection(unresponsive, () -> hosts.fetchHostKey(access));
        }
    }

    @Test
    void interruptDoesNotAffectOtherWaiters() throws Exception {
        EmbeddedSshServer machine = startServer();
        JschRemoteHosts hosts = newClient(LONG_TIMEOUTS);
        SshAccess access = machine.access(BY_PASSWORD);
        hosts.pin(access, hosts.fetchHostKey(access));
        for (int round = 0; round < 5; round++) {
            CompletableFuture<Throwable> outcome = new CompletableFuture<>();
            Thread caller =
                    Thread.ofVirtual().start(() -> outcome.complete(captureThrowable(() -> hosts.connect(access))));
            caller.interrupt();
            assertEquals(access, hosts.connect(access).access());
            caller.join();
        }
    }

    @Test
    void reportsWhyFileIsNotPrivateKey() throws Exception {
        assertEquals("missing", failureCode(folder.resolve("absent").toString()));
        assertEquals("missing", failureCode("\u0000"));
        assertEquals("folder", failureCode(folder.toString()));
        assertEquals(
                "public",
                failureCode(Files.writeString(folder.resolve("id.pub"), "ssh-ed25519 AAAAC3Nz me@desk\n")
                        .toString()));
        assertEquals(
                "public",
                failureCode(Files.writeString(folder.resolve("pem.pub"), "-----BEGIN PUBLIC KEY-----\nMII\n")
                        .toString()));
        assertEquals(
                "format",
                failureCode(
                        Files.writeString(folder.resolve("notes"), "buy milk\n").toString()));
        assertEquals(
                "large",
                failureCode(Files.write(folder.resolve("film"), new byte[10_000_000])
                        .toString()));
        assertEquals(
                false,
                ssh.isPassphraseProtected(
                        keyFile(SshTestKeys.writeOpenSsh(folder.resolve("open"), SshTestKeys.ED25519, null)
                                .toString())));
        assertTrue(ssh.isPassphraseProtected(
                keyFile(SshTestKeys.writeOpenSsh(folder.resolve("locked"), SshTestKeys.ED25519, "open sesame")
                        .toString())));
    }

    private String failureCode(String path) {
        return assertThrows(ProblemException.class, () -> ssh.isPassphraseProtected(keyFile(path)))
                .problem()
                .args()
                .get("code");
    }

    private static SshAccess.Login.KeyFile keyFile(String path) {
        return new SshAccess.Login.KeyFile(path, PASSPHRASE);
    }

    private static void assertInterruptClosesConnection(
            ServerSocket unresponsive, org.junit.jupiter.api.function.Executable call) throws Exception {
        CompletableFuture<Throwable> outcome = new CompletableFuture<>();
        Thread caller = Thread.ofVirtual().start(() -> outcome.complete(captureThrowable(call)));
        try (Socket socket = unresponsive.accept()) {
            socket.setSoTimeout(20_000);
            // The client has sent its banner and is waiting for the server's.
            assertTrue(socket.getInputStream().read() >= 0);
            caller.interrupt();
            assertInstanceOf(InterruptedException.class, outcome.get(10, TimeUnit.SECONDS));
            drain(socket);
        }
    }

    /** Reads until the client disconnects. A socket timeout fails the test. */
    private static void drain(Socket socket) throws IOException {
        try {
            while (socket.getInputStream().read() >= 0) {}
        } catch (SocketException reset) {
            assertTrue(socket.isConnected());
        }
    }

    private static Throwable captureThrowable(org.junit.jupiter.api.function.Executable call) {
        try {
            call.execute();
            return new AssertionError("expected an exception, but the call returned normally");
        } catch (Throwable e) {
            return e;
        }
    }
}
