// SPDX-License-Identifier: Apache-2.0
package dev.hearth.simulator;

import dev.hearth.contract.DnsContract;
import dev.hearth.domain.platform.DnsProvider;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.domain.secret.Secret;
import dev.hearth.engine.execution.EngineClock;
import dev.hearth.port.DnsApiFactory;
import dev.hearth.port.DnsLookup;
import dev.hearth.simulator.clock.AcceleratedClock;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

class SimulatedDnsContractTest extends DnsContract {
    @TempDir
    Path folder;

    private SimulatedHomelab homelab;

    @BeforeEach
    void setUp() {
        homelab = new SimulatedHomelab(new AcceleratedClock(100), folder, SimulatorFixtures.RELEASES);
    }

    @Override
    protected DnsApiFactory apis() {
        return homelab.dns();
    }

    @Override
    protected DnsLookup nameServers() {
        return homelab.nameServers();
    }

    @Override
    protected EngineClock clock() {
        return homelab.clock();
    }

    @Override
    protected DnsProvider provider() {
        return new DnsProvider.Cloudflare();
    }

    @Override
    protected Secret credential() {
        return Secret.of("any");
    }

    @Override
    protected Secret wrongCredential() {
        return SimulatedHomelab.UNKNOWN_DNS_CREDENTIAL;
    }

    @Override
    protected ProblemCode wrongCredentialCode() {
        return ProblemCode.DNS_CREDENTIAL_UNKNOWN;
    }
}
