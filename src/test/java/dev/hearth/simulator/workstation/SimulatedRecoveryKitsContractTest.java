// SPDX-License-Identifier: Apache-2.0
package dev.hearth.simulator.workstation;

import dev.hearth.contract.RecoveryKitsContract;
import dev.hearth.port.RecoveryKitStore;
import dev.hearth.simulator.SingleServerFixture;
import dev.hearth.simulator.fault.SimulatedFault;
import dev.hearth.simulator.model.SimulatedWorld;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;

class SimulatedRecoveryKitsContractTest extends RecoveryKitsContract {
    private SimulatedWorld world;
    private SimulatedRecoveryKits kits;

    @BeforeEach
    void setUp() throws Exception {
        world = new SingleServerFixture().world;
        kits = new SimulatedRecoveryKits(world);
    }

    @Override
    protected RecoveryKitStore kits() {
        return kits;
    }

    @Override
    protected Path kitPath(String name) {
        return Path.of("~", name);
    }

    @Override
    protected Path unwritablePath() {
        world.withLock(now -> {
            world.setFault(SimulatedFault.KIT_UNWRITABLE, true, now);
            return now;
        });
        return kitPath("full.age");
    }
}
