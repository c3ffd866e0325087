// SPDX-License-Identifier: Apache-2.0
package dev.hearth.adapter.ssh;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.ThrowableProxyUtil;
import ch.qos.logback.core.read.ListAppender;
import dev.hearth.domain.cluster.SshAccess;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.domain.secret.Secret;
import dev.hearth.domain.secret.SecretRef;
import dev.hearth.port.RemoteCommand;
import dev.hearth.port.RemoteHost;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

/** Checks that no secret appears in the log at its most verbose level, in an exception, or in a command line. */
class SshSecretLeakIT extends AbstractSshTest {
    private static final List<String> CANARIES =
            List.of("canary-login", "canary-sudo", "canary-passphrase", "canary-input", "canary-wrong");

    private final ListAppender<ILoggingEvent> log = new ListAppender<>();
    private final Logger root = (Logger) LoggerFactory.getLogger(org.slf4j.Logger.ROOT_LOGGER_NAME);
    private final Logger sshLogger = (Logger) LoggerFactory.getLogger("dev.hearth.adapter.ssh");
    private final List<String> output = new ArrayList<>();

    @BeforeEach
    void captureLog() {
        sshLogger.setLevel(Level.TRACE);
        sshLogger.setAdditive(false);
        log.start();
        sshLogger.addAppender(log);
    }

    @AfterEach
    void restoreLog() {
        sshLogger.detachAppender(log);
        sshLogger.setAdditive(true);
        sshLogger.setLevel(null);
    }

    @Test
    void neverLeaksSecrets() throws Exception {
        EmbeddedSshServer sshServer = startServer().installProgram("sudo", """
                        while [ "$1" != -- ]; do [ "$1" = -p ] && prompt=$2; shift; done; shift
                        printf %s "$prompt" >&2; read -r line; [ "$line" = canary-sudo ] && exec "$@"
                        echo 'Sorry, try again.' >&2; printf %s "$prompt" >&2; read -r line; exit 1
                        """);
        sshServer.server.setPasswordAuthenticator((user, password, session) -> password.equals("canary-login"));
        sshServer.authorizedKeys.add(SshTestKeys.ED25519.getPublic());
        secrets.put(PASSWORD, Secret.of("canary-login"));
        secrets.put(SUDO, Secret.of("canary-sudo"));
        secrets.put(PASSPHRASE, Secret.of("canary-passphrase"));
        Path key = SshTestKeys.writeOpenSsh(folder.resolve("key"), SshTestKeys.ED25519, "canary-passphrase");
        SshAccess.Login byKey = new SshAccess.Login.KeyFile(key.toString(), PASSPHRASE);
        RemoteCommand readsInput =
                RemoteCommand.of("reads", "sha256sum").asRoot().withInput(Secret.of("canary-input"));

        for (SshAccess.Login login : List.of(BY_PASSWORD, byKey)) {
            RemoteHost host = pinAndConnect(sshServer.access(login, EmbeddedSshServer.USER, SUDO));
            assertTrue(host.run(readsInput).isSuccess());
            output.add(readsInput + " " + host.access() + " " + host);
            recordFailure(() -> host.run(RemoteCommand.script("slow", "cat >&2; exec sleep 20")
                    .asRoot()
                    .withInput(Secret.of("canary-input"))
                    .withTimeout(java.time.Duration.ofMillis(400))));
        }
        SecretRef wrong = new SecretRef("node1/wrong");
        secrets.put(wrong, Secret.of("canary-wrong"));
        RemoteHost host = ssh.connect(sshServer.access(byKey, EmbeddedSshServer.USER, wrong));
        recordFailure(() -> host.run(readsInput));
        recordFailure(() -> ssh.connect(sshServer.access(new SshAccess.Login.Password(wrong))));
        recordFailure(() -> ssh.connect(sshServer.access(new SshAccess.Login.KeyFile(key.toString(), wrong))));

        assertTrue(log.list.size() > 50, "too little was logged for this test to detect a leak");
        log.list.forEach(event ->
                output.add(event.getFormattedMessage() + ThrowableProxyUtil.asString(event.getThrowableProxy())));
        output.addAll(sshServer.commandLines);
        output.add(Files.readString(folder.resolve("known_hosts")));
        for (String canary : CANARIES) {
            output.forEach(line -> assertFalse(line.contains(canary), () -> canary + " was logged: " + line));
        }
        assertEquals(Level.WARN, root.getLevel());
    }

    private void recordFailure(FailingAction action) throws Exception {
        try {
            action.run();
        } catch (ProblemException e) {
            StringWriter trace = new StringWriter();
            e.printStackTrace(new PrintWriter(trace));
            output.add(e.problem() + " " + trace);
            return;
        }
        throw new AssertionError("expected a ProblemException");
    }

    interface FailingAction {
        void run() throws Exception;
    }
}
