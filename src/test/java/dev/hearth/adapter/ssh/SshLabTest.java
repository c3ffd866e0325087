// SPDX-License-Identifier: Apache-2.0
package dev.hearth.adapter.ssh;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearth.domain.cluster.SshAccess;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.domain.secret.Secret;
import dev.hearth.domain.secret.SecretRef;
import dev.hearth.port.RemoteCommand;
import dev.hearth.port.RemoteHost;
import dev.hearth.port.TransferListener;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests against real hosts with OpenSSH and sudo.
 *
 * <p>It is configured by the system properties {@code lab.ssh.hosts} (comma-separated), {@code lab.ssh.user},
 * {@code lab.ssh.password} (also used for sudo), {@code lab.ssh.key} and {@code lab.ssh.file} (the file to upload).
 */
@Tag("desk")
class SshLabTest {
    private static final String TARGET = "/var/tmp/hearth-ssh-lab/file";
    private static final SecretRef PASSWORD = SecretRef.sshPassword("lab");
    private static final int CONCURRENCY = 4;

    private final EmptySecretStore secrets = new EmptySecretStore();
    private final List<String> hosts = List.of(
            labProperty("hosts", "192.168.5.11,192.168.5.12,192.168.5.13").split(","));
    private JschRemoteHosts ssh;

    @BeforeEach
    void start(@TempDir Path folder) {
        secrets.put(PASSWORD, Secret.of(labProperty("password", "correct-horse")));
        ssh = new JschRemoteHosts(secrets, folder.resolve("known_hosts"));
    }

    @AfterEach
    void stop() {
        ssh.close();
    }

    @Test
    void logsInAndRunsSudoWithKeyAndPassword() throws Exception {
        for (SshAccess access : List.of(byKey(hosts.getFirst()), byPassword(hosts.getFirst()))) {
            RemoteHost host = pinAndConnect(access);
            long startNanos = System.nanoTime();
            assertEquals(
                    labProperty("user", "homelab") + "\n",
                    host.run(RemoteCommand.of("who", "id", "-un")).stdout());
            long userDoneNanos = System.nanoTime();
            assertEquals(
                    "root\nin\n",
                    host.run(RemoteCommand.script("who", "id -un; cat").asRoot().withInput(Secret.of("in\n")))
                            .stdout());
            System.out.printf(
                    "%s: command %d ms, as root %d ms%n",
                    access.login().getClass().getSimpleName(),
                    (userDoneNanos - startNanos) / 1_000_000,
                    (System.nanoTime() - userDoneNanos) / 1_000_000);
        }
    }

    @Test
    void reportsWrongSudoPassword() throws Exception {
        SecretRef wrong = SecretRef.sudoPassword("wrong");
        secrets.put(wrong, Secret.of("battery-staple"));
        SshAccess key = byKey(hosts.getFirst());
        RemoteHost host = pinAndConnect(new SshAccess(key.host(), key.port(), key.user(), key.login(), wrong, null));
        long startNanos = System.nanoTime();
        ProblemException refused = assertThrows(
                ProblemException.class,
                () -> host.run(RemoteCommand.of("true", "true").asRoot()));
        System.out.printf("wrong sudo password detected after %d ms%n", (System.nanoTime() - startNanos) / 1_000_000);
        assertEquals(ProblemCode.SUDO_PASSWORD_WRONG, refused.problem().code());
    }

    @Test
    void uploadsToAllHostsConcurrently() throws Exception {
        Path file = Path.of(labProperty("file", "/var/tmp/hearth-lab/bin/k3s"));
        String checksum =
                HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(Files.readAllBytes(file)));
        List<RemoteHost> machines = new ArrayList<>();
        for (String host : hosts) {
            machines.add(pinAndConnect(byKey(host)));
        }
        long startNanos = System.nanoTime();
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            List<Future<?>> uploads = new ArrayList<>();
            for (RemoteHost machine : machines) {
                uploads.add(threads.submit(() -> {
                    machine.upload(file, TARGET, "0755", checksum, TransferListener.noOp());
                    return null;
                }));
            }
            for (Future<?> upload : uploads) {
                upload.get();
            }
        }
        double seconds = (System.nanoTime() - startNanos) / 1e9;
        double megabytes = Files.size(file) / 1e6;
        System.out.printf(
                "uploaded %.0f MB to %d hosts concurrently: %.1f s, %.0f MB/s in total%n",
                megabytes, hosts.size(), seconds, megabytes * hosts.size() / seconds);
        for (RemoteHost machine : machines) {
            String found = machine.run(RemoteCommand.script(
                                    "look", "stat -c '%a %u' \"$1\"; sha256sum < \"$1\"; rm -r \"${1%/*}\"", TARGET)
                            .asRoot())
                    .stdout();
            assertArrayEquals(new String[] {"755 0", checksum + "  -"}, found.split("\n"));
        }
    }

    /** Mimics a run: several concurrent commands on each host, each with a sudo prompt, back to back for minutes. */
    @Test
    void completesManyConcurrentSudoCommands() throws Exception {
        int commandsPerThread = Integer.parseInt(labProperty("commands", "20"));
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            List<Future<Long>> slowest = new ArrayList<>();
            for (String host : hosts) {
                RemoteHost machine = pinAndConnect(byKey(host));
                for (int i = 0; i < CONCURRENCY; i++) {
                    slowest.add(threads.submit(() -> {
                        long longest = 0;
                        for (int j = 0; j < commandsPerThread; j++) {
                            long startNanos = System.nanoTime();
                            String output = machine.run(RemoteCommand.script("who", "id -un; cat")
                                            .asRoot()
                                            .withInput(Secret.of(j + "\n")))
                                    .stdout();
                            assertEquals("root\n" + j + "\n", output);
                            longest = Math.max(longest, System.nanoTime() - startNanos);
                        }
                        return longest;
                    }));
                }
            }
            long longest = 0;
            for (Future<Long> future : slowest) {
                longest = Math.max(longest, future.get());
            }
            System.out.printf(
                    "%d commands as root, %d concurrently on each of %d hosts: the slowest took %d ms%n",
                    commandsPerThread * CONCURRENCY * hosts.size(), CONCURRENCY, hosts.size(), longest / 1_000_000);
        }
    }

    private RemoteHost pinAndConnect(SshAccess access) throws Exception {
        ssh.pin(access, ssh.fetchHostKey(access));
        long startNanos = System.nanoTime();
        RemoteHost host = ssh.connect(access);
        assertTrue(host.access().equals(access));
        System.out.printf(
                "%s: logged in after %d ms%n", access.destination(), (System.nanoTime() - startNanos) / 1_000_000);
        return host;
    }

    private static SshAccess byKey(String host) {
        String key = labProperty("key", "/var/tmp/hearth-lab/id_ed25519");
        return new SshAccess(
                host,
                22,
                labProperty("user", "homelab"),
                new SshAccess.Login.KeyFile(key, SecretRef.keyPassphrase("lab")),
                PASSWORD,
                null);
    }

    private static SshAccess byPassword(String host) {
        return new SshAccess(
                host, 22, labProperty("user", "homelab"), new SshAccess.Login.Password(PASSWORD), PASSWORD, null);
    }

    private static String labProperty(String name, String defaultValue) {
        return System.getProperty("lab.ssh." + name, defaultValue);
    }
}
