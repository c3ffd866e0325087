// SPDX-License-Identifier: Apache-2.0
package dev.hearth.adapter.ssh;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearth.domain.cluster.SshAccess;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.domain.problem.RetryHint;
import dev.hearth.domain.secret.Secret;
import dev.hearth.port.RemoteCommand;
import dev.hearth.port.RemoteHost;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.sshd.server.forward.AcceptAllForwardingFilter;
import org.apache.sshd.server.forward.RejectAllForwardingFilter;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class JumpHostIT extends AbstractSshTest {
    private static final RemoteCommand HELLO = RemoteCommand.of("hello", "echo", "hello");

    private EmbeddedSshServer jump;
    private EmbeddedSshServer node;
    private SshAccess jumpAccess;

    @BeforeEach
    void startServers() throws Exception {
        jump = startServer(SshTestKeys.ECDSA);
        jump.server.setForwardingFilter(AcceptAllForwardingFilter.INSTANCE);
        node = startServer(SshTestKeys.ED25519);
        jumpAccess = jump.access(BY_PASSWORD);
    }

    @Test
    void reachesNodeThroughJumpHost() throws Exception {
        ssh.pin(jumpAccess, ssh.fetchHostKey(jumpAccess));
        RemoteHost host = pinAndConnect(accessThroughJumpHost(node.server.getPort()));
        assertEquals("hello\n", host.run(HELLO).stdout());
        String big = "0123456789abcdef".repeat(200_000);
        assertEquals(
                big.substring(0, 2 << 20),
                host.run(RemoteCommand.of("echo", "cat").withInput(Secret.of(big)))
                        .stdout()
                        .substring(0, 2 << 20));
        assertEquals(0, jump.commandLines.size());
        assertEquals(1, jump.loginCount.get());
    }

    @Test
    void verifiesBothHostKeys() throws Exception {
        SshAccess access = accessThroughJumpHost(node.server.getPort());
        Problem first = assertProblem(ProblemCode.SSH_HOST_KEY_UNKNOWN, () -> ssh.fetchHostKey(access));
        assertEquals("ecdsa-sha2-nistp256", first.args().get("type"));
        ssh.pin(jumpAccess, ssh.fetchHostKey(jumpAccess));
        Problem second = assertProblem(ProblemCode.SSH_HOST_KEY_UNKNOWN, () -> ssh.connect(access));
        assertEquals("ssh-ed25519", second.args().get("type"));
        assertEquals(0, node.loginCount.get());
    }

    @Test
    void reportsRefusedForwarding() throws Exception {
        ssh.pin(jumpAccess, ssh.fetchHostKey(jumpAccess));
        int port = node.server.getPort();
        node.close();
        Problem closed = assertProblem(ProblemCode.SSH_JUMP_REFUSED, () -> ssh.connect(accessThroughJumpHost(port)));
        assertEquals(RetryHint.SOON, closed.retry());
        assertEquals("127.0.0.1", closed.args().get("jump"));
        jump.server.setForwardingFilter(RejectAllForwardingFilter.INSTANCE);
        Problem prohibited =
                assertProblem(ProblemCode.SSH_JUMP_REFUSED, () -> ssh.connect(accessThroughJumpHost(port)));
        assertEquals(RetryHint.AFTER_FIX, prohibited.retry());
    }

    @Test
    void reconnectsBothAfterJumpHostIsLost() throws Exception {
        ssh.pin(jumpAccess, ssh.fetchHostKey(jumpAccess));
        RemoteHost host = pinAndConnect(accessThroughJumpHost(node.server.getPort()));
        CompletableFuture<Problem> outcome = CompletableFuture.supplyAsync(() -> assertProblem(
                ProblemCode.SSH_CONNECTION_LOST, () -> host.run(RemoteCommand.script("long", "exec sleep 20"))));
        node.commandsStarted.acquire();
        jump.dropConnections();
        assertEquals(RetryHint.SOON, outcome.get(10, TimeUnit.SECONDS).retry());
        assertEquals("hello\n", host.run(HELLO).stdout());
        assertTrue(jump.loginCount.get() >= 2);
    }

    @Test
    void keepsTunnelsOpenWhenSudoHangsOnJumpHost() throws Exception {
        jumpAccess = jump.installProgram("sudo", "exec sleep 20").access(BY_PASSWORD, EmbeddedSshServer.USER, SUDO);
        RemoteHost jumpHost = pinAndConnect(jumpAccess);
        RemoteHost host = pinAndConnect(accessThroughJumpHost(node.server.getPort()));
        CompletableFuture<String> outcome = CompletableFuture.supplyAsync(() -> {
            try {
                return host.run(RemoteCommand.script("long", "sleep 2; echo done"))
                        .stdout();
            } catch (Exception e) {
                return e.toString();
            }
        });
        node.commandsStarted.acquire();
        assertProblem(
                ProblemCode.COMMAND_TIMEOUT, () -> jumpHost.run(HELLO.asRoot().withTimeout(Duration.ofMillis(300))));
        assertEquals("done\n", outcome.get(10, TimeUnit.SECONDS));
    }

    @Test
    void detectsUnresponsiveNodeBehindHealthyJumpHost() throws Exception {
        ssh = newClient(IMPATIENT_SETTINGS);
        ssh.pin(jumpAccess, ssh.fetchHostKey(jumpAccess));
        FreezableTcpProxy relay = closeAfterTest(new FreezableTcpProxy(node.server.getPort()));
        RemoteHost host = pinAndConnect(accessThroughJumpHost(relay.port()));
        CompletableFuture<Problem> outcome = CompletableFuture.supplyAsync(() -> assertProblem(
                ProblemCode.SSH_CONNECTION_LOST, () -> host.run(RemoteCommand.script("long", "exec sleep 20"))));
        node.commandsStarted.acquire();
        relay.freeze();
        outcome.get(10, TimeUnit.SECONDS);
    }

    private SshAccess accessThroughJumpHost(int port) {
        return new SshAccess("127.0.0.1", port, EmbeddedSshServer.USER, BY_PASSWORD, null, jumpAccess);
    }
}
