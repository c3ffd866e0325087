// SPDX-License-Identifier: Apache-2.0
package dev.hearth.port;

import dev.hearth.domain.problem.ProblemException;
import dev.hearth.domain.ssh.SshHost;
import java.util.List;
import java.util.Optional;

/** Read-only access to the user's SSH configuration and agent on this computer. */
public interface LocalSshSettings {
    /**
     * Returns the hosts in {@code ~/.ssh/config}, or none if the file does not exist.
     *
     * @throws ProblemException SSH_CONFIG_UNREADABLE
     */
    ConfiguredHosts readConfig() throws ProblemException;

    /** Returns the keys in the SSH agent, which need not be unlocked for this. Returns empty if no agent is running. */
    Optional<List<AgentKey>> agentKeys();

    /**
     * The content of an SSH configuration.
     *
     * @param hosts the hosts that it names
     * @param unsupportedMatches the Match lines that only ssh can evaluate, whose settings were ignored
     */
    record ConfiguredHosts(List<SshHost> hosts, List<String> unsupportedMatches) {
        public static final ConfiguredHosts EMPTY = new ConfiguredHosts(List.of(), List.of());

        public ConfiguredHosts {
            hosts = List.copyOf(hosts);
            unsupportedMatches = List.copyOf(unsupportedMatches);
        }
    }

    /**
     * A key in the SSH agent.
     *
     * @param kind such as {@code ssh-ed25519}
     * @param fingerprint as ssh-keygen -l prints it: {@code SHA256:...}
     * @param comment the key's comment
     */
    record AgentKey(String kind, String fingerprint, String comment) {}
}
