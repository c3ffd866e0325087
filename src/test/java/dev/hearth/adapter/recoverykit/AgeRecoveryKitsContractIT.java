// SPDX-License-Identifier: Apache-2.0
package dev.hearth.adapter.recoverykit;

import dev.hearth.contract.RecoveryKitsContract;
import dev.hearth.port.RecoveryKitStore;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

class AgeRecoveryKitsContractIT extends RecoveryKitsContract {
    @TempDir
    Path home;

    private AgeRecoveryKits kits;

    @BeforeEach
    void open() {
        kits = new AgeRecoveryKits(home, 8);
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
        return home.resolve("missing/kit.age");
    }
}
