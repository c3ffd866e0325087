// SPDX-License-Identifier: Apache-2.0
package dev.hearth.adapter.ssh;

import dev.hearth.domain.cluster.SshAccess;
import dev.hearth.domain.secret.SecretRef;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.KeyPair;
import java.security.PublicKey;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.sshd.common.config.keys.KeyUtils;
import org.apache.sshd.common.keyprovider.KeyPairProvider;
import org.apache.sshd.common.session.helpers.AbstractSession;
import org.apache.sshd.server.SshServer;
import org.apache.sshd.server.command.Command;

/** An SSH server on loopback with a real shell, and a folder of fake programs at the front of its PATH. */
final class EmbeddedSshServer implements AutoCloseable {
    static final String USER = "homelab";
    static final String PASSWORD = "correct-horse-4711";

    final SshServer server = SshServer.setUpDefaultServer();
    final Path folder;
    final Path bin;
    /** Every command line that a client has run. */
    final List<String> commandLines = new CopyOnWriteArrayList<>();
    /** Gains one permit for each command that starts. */
    final Semaphore commandsStarted = new Semaphore(0);

    final Set<PublicKey> authorizedKeys = ConcurrentHashMap.newKeySet();
    final AtomicInteger loginCount = new AtomicInteger();
    final AtomicInteger rejectionCount = new AtomicInteger();

    EmbeddedSshServer(Path folder, KeyPair... hostKeys) throws IOException {
        this.folder = folder;
        this.bin = Files.createDirectories(folder.resolve("bin"));
        server.setHost("127.0.0.1");
        server.setKeyPairProvider(
                KeyPairProvider.wrap(hostKeys.length == 0 ? new KeyPair[] {SshTestKeys.ED25519} : hostKeys));
        server.setPasswordAuthenticator(
                (user, password, session) -> countLogin(user.equals(USER) && password.equals(PASSWORD)));
        server.setPublickeyAuthenticator((user, key, session) -> countLogin(
                authorizedKeys.stream().anyMatch(authorizedKey -> KeyUtils.compareKeys(authorizedKey, key))));
        server.setCommandFactory((channel, line) -> command(line));
    }

    private boolean countLogin(boolean accepted) {
        (accepted ? loginCount : rejectionCount).incrementAndGet();
        return accepted;
    }

    private Command command(String line) {
        commandLines.add(line);
        commandsStarted.release();
        return new LocalShellCommand(line, Map.of("PATH", bin + ":/usr/sbin:/usr/bin:/sbin:/bin", "LC_ALL", "C"));
    }

    EmbeddedSshServer start() throws IOException {
        server.start();
        return this;
    }

    /** Installs a script that shadows the real program of that name. */
    EmbeddedSshServer installProgram(String name, String script) {
        try {
            Path file = Files.writeString(bin.resolve(name), "#!/bin/sh\n" + script);
            Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwxr-xr-x"));
            return this;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    SshAccess access(SshAccess.Login login) {
        return access(login, USER, null);
    }

    SshAccess access(SshAccess.Login login, String user, SecretRef sudo) {
        return new SshAccess("127.0.0.1", server.getPort(), user, login, sudo, null);
    }

    /** Closes every connection immediately, as if the host had lost power. */
    void dropConnections() {
        for (AbstractSession session : server.getActiveSessions()) {
            session.close(true);
        }
    }

    @Override
    public void close() throws IOException {
        server.stop(true);
    }
}
