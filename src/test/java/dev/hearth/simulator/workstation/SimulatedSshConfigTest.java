// SPDX-License-Identifier: Apache-2.0
package dev.hearth.simulator.workstation;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearth.domain.cluster.SshAccess;
import dev.hearth.domain.ssh.SshHost;
import dev.hearth.simulator.SimulatedHomelab;
import dev.hearth.simulator.fixture.StepFixture;
import java.util.List;
import org.junit.jupiter.api.Test;

class SimulatedSshConfigTest {
    @Test
    void nodesAcceptTheUserOfEveryConfiguredHost() throws Exception {
        SimulatedHomelab homelab = StepFixture.withEmptyNodes().homelab();
        List<SshHost> hosts = homelab.ssh().readConfig().hosts();

        assertFalse(hosts.isEmpty());
        for (SshHost host : hosts) {
            SshAccess access = new SshAccess(host.host(), 22, host.user(), new SshAccess.Login.Agent(), null, null);
            homelab.hosts().connect(access);
            assertTrue(homelab.hosts().isConnected(access), host::toString);
        }
    }
}
