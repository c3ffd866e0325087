// SPDX-License-Identifier: Apache-2.0
package dev.hearth.provision.health;

import dev.hearth.domain.cluster.ClusterSpec;
import dev.hearth.port.LocalNetwork;
import dev.hearth.support.Parallel;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The state of each planned server's API port, which is open while k3s runs. Only TCP is probed, because a TLS
 * handshake with each server takes a second on a slow CPU.
 */
record ServerPorts(Map<String, LocalNetwork.TcpProbeResult.State> byName) {
    private static final int API_PORT = 6443;
    private static final Duration TIMEOUT = Duration.ofSeconds(2);

    static ServerPorts probe(ClusterSpec spec, LocalNetwork network) throws InterruptedException {
        Map<String, LocalNetwork.TcpProbeResult.State> states = new HashMap<>();
        List<LocalNetwork.TcpProbeResult.State> all = Parallel.map(
                spec.servers(),
                server -> network.probeTcp(server.address(), API_PORT, TIMEOUT).state());
        for (int i = 0; i < all.size(); i++) {
            states.put(spec.servers().get(i).name(), all.get(i));
        }
        return new ServerPorts(states);
    }

    Set<String> open() {
        return inState(LocalNetwork.TcpProbeResult.State.OPEN);
    }

    /** Returns the servers that are powered on but not running k3s. */
    Set<String> refusing() {
        return inState(LocalNetwork.TcpProbeResult.State.REFUSED);
    }

    Set<String> silent() {
        return inState(LocalNetwork.TcpProbeResult.State.SILENT);
    }

    private Set<String> inState(LocalNetwork.TcpProbeResult.State state) {
        return byName.keySet().stream()
                .filter(name -> byName.get(name) == state)
                .collect(Collectors.toSet());
    }
}
