// SPDX-License-Identifier: Apache-2.0
package dev.hearth.simulator.workstation;

import dev.hearth.domain.ssh.SshHost;
import dev.hearth.port.LocalSshSettings;
import dev.hearth.simulator.model.SimulatedWorld;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;

/**
 * The simulated SSH setup of the workstation: the homelab's nodes as configured hosts, and a dummy key in the agent.
 */
public final class SimulatedSshConfig implements LocalSshSettings {
    private final SimulatedWorld world;
    private final String user;
    private final List<SshHost> otherHosts = new CopyOnWriteArrayList<>();
    private volatile Optional<List<AgentKey>> agentKeys = Optional.of(
            List.of(new AgentKey("ssh-ed25519", "SHA256:practiceOnlyNobodysKeyAAAAAAAAAAAAAAAAAAAAAA", "practice")));

    public SimulatedSshConfig(SimulatedWorld world, String user) {
        this.user = user;
        this.world = world;
    }

    /** Adds a configured host after the homelab's nodes. */
    public void addHost(SshHost host) {
        otherHosts.add(host);
    }

    /** Sets the keys in the agent. Empty means that no agent is running. */
    public void setAgentKeys(Optional<List<AgentKey>> keys) {
        agentKeys = keys;
    }

    @Override
    public ConfiguredHosts readConfig() {
        Stream<SshHost> nodes = world.nodes().stream()
                .map(node -> new SshHost(node.name(), node.address().toString(), user, "", "", "", false));
        return new ConfiguredHosts(Stream.concat(nodes, otherHosts.stream()).toList(), List.of());
    }

    @Override
    public Optional<List<AgentKey>> agentKeys() {
        return agentKeys;
    }
}
