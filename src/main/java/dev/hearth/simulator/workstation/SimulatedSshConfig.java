// SPDX-License-Identifier: Apache-2.0
package dev.hearth.simulator.workstation;

import dev.hearth.domain.ssh.SshHost;
import dev.hearth.port.LocalSshSettings;
import dev.hearth.simulator.model.SimulatedWorld;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;

/** The simulated SSH setup of the workstation: the homelab's nodes as configured hosts, and a key in the agent. */
public final class SimulatedSshConfig implements LocalSshSettings {
    private final SimulatedWorld world;
    private final String user;
    private final List<SshHost> otherHosts = new CopyOnWriteArrayList<>();
    private volatile boolean hasAgentKey = true;

    public SimulatedSshConfig(SimulatedWorld world, String user) {
        this.user = user;
        this.world = world;
    }

    /** Adds a configured host after the homelab's nodes. */
    public void addHost(SshHost host) {
        otherHosts.add(host);
    }

    public void setHasAgentKey(boolean hasKey) {
        hasAgentKey = hasKey;
    }

    @Override
    public ConfiguredHosts readConfig() {
        Stream<SshHost> nodes = world.nodes().stream()
                .map(node -> new SshHost(node.name(), node.address().toString(), user, "", "", "", false));
        return new ConfiguredHosts(Stream.concat(nodes, otherHosts.stream()).toList(), List.of());
    }

    @Override
    public boolean hasAgentKey() {
        return hasAgentKey;
    }
}
