// SPDX-License-Identifier: Apache-2.0
package dev.hearth.simulator;

import dev.hearth.contract.NodeWatchContract;
import dev.hearth.port.KubernetesApi;
import org.junit.jupiter.api.BeforeEach;

class SimulatedNodeWatchContractTest extends NodeWatchContract {
    private SingleServerFixture fixture;

    @BeforeEach
    void setUp() throws Exception {
        fixture = new SingleServerFixture();
    }

    @Override
    protected KubernetesApi api() {
        return fixture.api();
    }

    @Override
    protected void joinNode(String node) {
        fixture.world.withLock(now -> {
            fixture.world.cluster().admit(fixture.node2, now);
            return node;
        });
    }

    @Override
    protected void makeApiUnreachable() {
        fixture.world.withLock(now -> {
            fixture.node1.powerOff();
            return now;
        });
    }

    @Override
    protected void makeApiReachable() {
        fixture.world.withLock(now -> {
            fixture.node1.powerOn(now);
            return now;
        });
    }
}
