// SPDX-License-Identifier: Apache-2.0
package dev.hearth.lab;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs {@code hearth plan} against real login shells, SSH servers and sudo implementations. It installs nothing. */
@Tag("lab")
@ExtendWith(SaveNodeLogs.class)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class LoginLabTest {
    private static final int DROPBEAR_AND_SUDO = 1;
    private static final int OPENSSH_AND_SUDO_RS = 2;

    private HearthCli hearth;

    @BeforeAll
    static void bootNodes() {
        Lab.resetNodes(List.of("dropbear", "debian13-rust"));
    }

    @BeforeEach
    void createCli(@TempDir Path directory) throws IOException {
        hearth = HearthCli.in(directory);
    }

    @ParameterizedTest
    @ValueSource(strings = {"bash", "dash", "zsh", "fish", "tcsh"})
    void readsFactsWithNoisyLoginShellThatAsksQuestion(String shell) throws IOException {
        LoginShells.useNoisy("node1", shell);
        LoginShells.addQuestion("node1");
        assertReadsFacts(plan(DROPBEAR_AND_SUDO, Lab.SSH_KEY));
    }

    @ParameterizedTest
    @ValueSource(ints = {DROPBEAR_AND_SUDO, OPENSSH_AND_SUDO_RS})
    void reportsExpiredPassword(int node) throws IOException {
        assertProblemWhile(node, "chage -d 0 homelab", "chage -d $(date +%F) homelab", "ssh-password-expired");
    }

    @ParameterizedTest
    @ValueSource(ints = {DROPBEAR_AND_SUDO, OPENSSH_AND_SUDO_RS})
    void reportsWrongSudoPassword(int node) throws IOException {
        String restore = "echo homelab:" + Lab.SUDO_PASSWORD + " | chpasswd";
        assertProblemWhile(node, "echo homelab:another | chpasswd", restore, "sudo-password-wrong");
    }

    @ParameterizedTest
    @ValueSource(ints = {DROPBEAR_AND_SUDO, OPENSSH_AND_SUDO_RS})
    void reportsMissingSudoRights(int node) throws IOException {
        assertProblemWhile(node, "gpasswd -d homelab sudo", "gpasswd -a homelab sudo", "sudo-not-allowed");
    }

    @Test
    void logsInWithCertificate() throws IOException {
        Path ca = createKey("ca");
        Path key = createKey("key");
        Lab.execute(List.of("ssh-keygen", "-s", ca.toString(), "-I", "lab", "-n", "homelab", key + ".pub"));
        Lab.ssh(
                "node2",
                "echo cert-authority " + Lab.read(Path.of(ca + ".pub")).strip() + " >>~homelab/.ssh/authorized_keys");
        assertReadsFacts(plan(OPENSSH_AND_SUDO_RS, key));
    }

    /** Runs last, because the node then refuses the workstation. */
    @Test
    @Order(Integer.MAX_VALUE)
    void reportsPenaltyAfterFailedLogin() throws IOException {
        Lab.ssh(
                "node2",
                "echo PerSourcePenalties authfail:10m >/etc/ssh/sshd_config.d/lab.conf; systemctl restart ssh");
        // A dry run may log in more than once, so this one can already end with the penalty.
        plan(OPENSSH_AND_SUDO_RS, createKey("unauthorized"));
        plan(OPENSSH_AND_SUDO_RS, Lab.SSH_KEY).assertOutputContains("\"ssh-throttled\"");
    }

    private void assertProblemWhile(int node, String change, String restore, String code) throws IOException {
        Lab.ssh("node" + node, change);
        try {
            plan(node, Lab.SSH_KEY).assertOutputContains('"' + code + '"');
        } finally {
            Lab.ssh("node" + node, restore);
        }
    }

    private static void assertReadsFacts(CommandResult plan) {
        plan.assertExitCode(2).assertOutputContains("Debian GNU/Linux");
    }

    /** Plans a cluster whose only server is the given node. */
    private CommandResult plan(int node, Path key) throws IOException {
        hearth.plan().setNodeOctet(1, 10 + node);
        hearth.plan().writeControlPlane(1);
        Path file = hearth.plan().path();
        Files.writeString(file, Files.readString(file).replace(Lab.SSH_KEY.toString(), key.toString()));
        return hearth.run("plan");
    }

    private Path createKey(String name) {
        Path key = hearth.directory().resolve(name);
        Lab.execute(List.of("ssh-keygen", "-q", "-t", "ed25519", "-N", "", "-f", key.toString()));
        return key;
    }
}
