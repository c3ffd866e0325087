// SPDX-License-Identifier: Apache-2.0
package dev.hearth.simulator;

import dev.hearth.domain.network.Ipv4;
import dev.hearth.domain.secret.Secret;
import dev.hearth.node.K3sConfig;
import dev.hearth.node.K3sPaths;
import dev.hearth.simulator.clock.FastForwardClock;
import dev.hearth.simulator.model.SimulatedNode;
import dev.hearth.simulator.model.SimulatedWorld;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** A simulated homelab with a cluster of one Ready server, and a second, empty node. */
public final class SingleServerFixture {
    public final SimulatedNode node1 = new SimulatedNode("node1", Ipv4.of("192.168.5.11"));
    public final SimulatedNode node2 = new SimulatedNode("node2", Ipv4.of("192.168.5.12"));
    public final SimulatedWorld world = new SimulatedWorld(new FastForwardClock(), List.of(node1, node2));

    public SingleServerFixture() throws InterruptedException {
        world.withLock(now -> {
            node1.write(K3sPaths.BINARY, new SimulatedNode.FileContent(Secret.of("k3s"), "0755"));
            node1.write(
                    K3sPaths.CONFIG,
                    new SimulatedNode.FileContent(K3sConfig.of("home").render(), "0600"));
            node1.service().install(K3sPaths.SERVER_UNIT);
            node1.service().start(now);
            return node1;
        });
        while (!world.<Boolean, RuntimeException>withLock(
                now -> world.cluster().nodes(now).size() == 1 && world.cluster().isReady(node1, now))) {
            world.sleep(Duration.ofSeconds(1));
        }
    }

    public SimulatedClusterApi api() {
        return new SimulatedClusterApi(world, "192.168.5.11", true, Optional.empty());
    }
}
