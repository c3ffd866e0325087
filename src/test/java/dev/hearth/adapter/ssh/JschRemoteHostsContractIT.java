// SPDX-License-Identifier: Apache-2.0
package dev.hearth.adapter.ssh;

import dev.hearth.contract.RemoteHostsContract;
import dev.hearth.domain.cluster.SshAccess;
import dev.hearth.domain.secret.Secret;
import dev.hearth.port.RemoteHosts;
import dev.hearth.port.SecretStore;
import java.nio.file.Files;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;

/**
 * Runs the same contract as the simulator, over real SSH to an embedded server with a real shell. sudo and chown are
 * fakes.
 */
class JschRemoteHostsContractIT extends RemoteHostsContract {
    /**
     * Implements {@code sudo -S -p PROMPT -- COMMAND} like sudo 1.9: it prompts on stderr, reads one line from stdin,
     * and prompts again after a wrong password.
     */
    private static final String FAKE_SUDO = """
            prompt=
            while [ "$1" != -- ]; do [ "$1" = -p ] && prompt=$2; shift; done; shift
            printf %s "$prompt" >&2
            IFS= read -r given
            [ "$given" = sudo-right ] || { echo 'Sorry, try again.' >&2; printf %s "$prompt" >&2; echo 'sudo: no password was provided' >&2; exit 1; }
            exec "$@"
            """;

    private final EmptySecretStore secrets = new EmptySecretStore();
    private EmbeddedSshServer machine;
    private JschRemoteHosts hosts;

    @BeforeEach
    void open() throws Exception {
        machine = new EmbeddedSshServer(Files.createDirectories(workstationFolder.resolve("machine")))
                .installProgram("sudo", FAKE_SUDO)
                .installProgram("chown", "exit 0\n")
                .start();
        secrets.put(PASSWORD, Secret.of(EmbeddedSshServer.PASSWORD));
        secrets.put(SUDO, Secret.of("sudo-right"));
        hosts = new JschRemoteHosts(secrets, workstationFolder.resolve("known_hosts"));
    }

    @AfterEach
    void close() throws Exception {
        hosts.close();
        machine.close();
    }

    @Override
    protected RemoteHosts hosts() {
        return hosts;
    }

    @Override
    protected SecretStore secrets() {
        return secrets;
    }

    @Override
    protected SshAccess access() {
        return machine.access(new SshAccess.Login.Password(PASSWORD), EmbeddedSshServer.USER, SUDO);
    }

    @Override
    protected String remotePath(String name) {
        return machine.folder.resolve(name).toString();
    }
}
