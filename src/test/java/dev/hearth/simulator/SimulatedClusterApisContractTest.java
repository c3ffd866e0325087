// SPDX-License-Identifier: Apache-2.0
package dev.hearth.simulator;

import dev.hearth.contract.KubernetesApiFactoryContract;
import dev.hearth.domain.network.Ipv4;
import dev.hearth.domain.secret.Secret;
import dev.hearth.port.KubernetesApiFactory;
import dev.hearth.simulator.clock.AcceleratedClock;
import dev.hearth.simulator.data.SimulatedCertificate;
import dev.hearth.simulator.model.SimulatedNode;
import dev.hearth.simulator.model.SimulatedWorld;
import java.util.List;

class SimulatedClusterApisContractTest extends KubernetesApiFactoryContract {
    private final SimulatedWorld world =
            new SimulatedWorld(new AcceleratedClock(100), List.of(new SimulatedNode("node1", Ipv4.of("192.168.5.11"))));

    @Override
    protected KubernetesApiFactory apis() {
        return new SimulatedClusterApis(world);
    }

    @Override
    protected Secret kubeconfig() {
        String text = world.withLock(now -> world.cluster().kubeconfig("node1", SimulatedCertificate.NONE));
        return Secret.of(text);
    }

    @Override
    protected String unreachableAddress() {
        return "192.168.5.11";
    }
}
