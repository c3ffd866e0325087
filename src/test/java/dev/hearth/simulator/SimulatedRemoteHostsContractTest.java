// SPDX-License-Identifier: Apache-2.0
package dev.hearth.simulator;

import dev.hearth.contract.RemoteHostsContract;
import dev.hearth.domain.cluster.SshAccess;
import dev.hearth.port.RemoteHosts;
import dev.hearth.port.SecretStore;
import dev.hearth.simulator.clock.AcceleratedClock;
import org.junit.jupiter.api.BeforeEach;

class SimulatedRemoteHostsContractTest extends RemoteHostsContract {
    private SimulatedHomelab homelab;

    @BeforeEach
    void setUp() {
        homelab = new SimulatedHomelab(new AcceleratedClock(100), workstationFolder, SimulatorFixtures.RELEASES);
    }

    @Override
    protected RemoteHosts hosts() {
        return homelab.hosts();
    }

    @Override
    protected SecretStore secrets() {
        return homelab.secrets();
    }

    @Override
    protected SshAccess access() {
        return new SshAccess(
                "192.168.5.11", 22, SimulatedHomelab.USER, new SshAccess.Login.Password(PASSWORD), SUDO, null);
    }

    @Override
    protected String remotePath(String name) {
        return "/srv/" + name;
    }
}
