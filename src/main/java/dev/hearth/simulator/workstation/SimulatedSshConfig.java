// SPDX-License-Identifier: Apache-2.0
package dev.hearth.simulator.workstation;

import dev.hearth.domain.ssh.SshHost;
import dev.hearth.port.LocalSshSettings;
import dev.hearth.simulator.model.SimulatedWorld;
import java.util.List;
import java.util.Optional;

/**
 * The simulated SSH setup of the workstation: the homelab's nodes as configured hosts, and a dummy key in the agent.
 */
public final class SimulatedSshConfig implements LocalSshSettings {
    private final SimulatedWorld world;
    private final String user;

    public SimulatedSshConfig(SimulatedWorld world, String user) {
        this.user = user;
        this.world = world;
    }

    @Override
    public ConfiguredHosts readConfig() {
        return new ConfiguredHosts(
                world.nodes().stream()
                        .map(node -> new SshHost(node.name(), node.address().toString(), user, "", "", "", false))
                        .toList(),
                List.of());
    }

    @Override
    public Optional<List<AgentKey>> agentKeys() {
        return Optional.of(List.of(
                new AgentKey("ssh-ed25519", "SHA256:practiceOnlyNobodysKeyAAAAAAAAAAAAAAAAAAAAAA", "practice")));
    }
}
