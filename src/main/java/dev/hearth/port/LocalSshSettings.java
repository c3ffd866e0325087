// SPDX-License-Identifier: Apache-2.0
package dev.hearth.port;

import dev.hearth.domain.problem.ProblemException;
import dev.hearth.domain.ssh.SshHost;
import java.util.List;

/** Read-only access to the user's SSH configuration and agent on this computer. */
public interface LocalSshSettings {
    /**
     * Returns the hosts in {@code ~/.ssh/config}, or none if the file does not exist.
     *
     * @throws ProblemException SSH_CONFIG_UNREADABLE
     */
    ConfiguredHosts readConfig() throws ProblemException;

    /** Returns whether an SSH agent is running and holds a key. The agent need not be unlocked for this. */
    boolean hasAgentKey();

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
}
