// SPDX-License-Identifier: Apache-2.0
package dev.hearth.simulator;

import dev.hearth.contract.StoresContract;
import dev.hearth.port.ClusterStore;
import dev.hearth.port.KubeconfigStore;
import dev.hearth.port.SecretStore;
import dev.hearth.simulator.clock.AcceleratedClock;
import org.junit.jupiter.api.BeforeEach;

class SimulatedStoresContractTest extends StoresContract {
    private SimulatedHomelab homelab;

    @BeforeEach
    void setUp() {
        homelab = new SimulatedHomelab(new AcceleratedClock(100), workstationFolder, SimulatorFixtures.RELEASES);
    }

    @Override
    protected ClusterStore clusters() {
        return homelab.clusters();
    }

    @Override
    protected SecretStore secrets() {
        return homelab.secrets();
    }

    @Override
    protected KubeconfigStore kubeconfigs() {
        return homelab.kubeconfigs();
    }
}
