// SPDX-License-Identifier: Apache-2.0
package dev.hearth.simulator.workstation;

import dev.hearth.contract.KeychainContract;
import dev.hearth.port.Keychain;
import dev.hearth.simulator.SingleServerFixture;
import dev.hearth.simulator.fault.SimulatedFault;
import dev.hearth.simulator.model.SimulatedWorld;
import org.junit.jupiter.api.BeforeEach;

class SimulatedKeychainContractTest extends KeychainContract {
    private SimulatedWorld world;
    private Keychain keychain;

    @BeforeEach
    void setUp() throws Exception {
        world = new SingleServerFixture().world;
        keychain = new SimulatedKeychain(world);
    }

    @Override
    protected Keychain keychain() {
        return keychain;
    }

    @Override
    protected void lock() {
        world.withLock(now -> {
            world.setFault(SimulatedFault.KEYCHAIN_LOCKED, true, now);
            return now;
        });
    }
}
