// SPDX-License-Identifier: Apache-2.0
package dev.hearth.simulator.model;

import dev.hearth.domain.problem.Problem;
import dev.hearth.port.TransferListener;
import dev.hearth.simulator.fault.SimulatedFault;
import java.time.Duration;

/** Holds up a simulated download or upload, and reports it as the real adapters do. */
public final class SimulatedTransferStall {

    private static final Duration STALL_AFTER = Duration.ofSeconds(15);
    private static final Duration CHECK_INTERVAL = Duration.ofSeconds(3);

    private SimulatedTransferStall() {}

    /** Blocks while the fault is active. */
    public static void await(SimulatedWorld world, SimulatedFault fault, TransferListener transfer, Problem cause)
            throws InterruptedException {
        for (Duration idle = Duration.ZERO; world.hasFault(fault); idle = idle.plus(CHECK_INTERVAL)) {
            if (idle.compareTo(STALL_AFTER) > 0) {
                transfer.onStall(cause);
            }
            world.sleep(CHECK_INTERVAL);
        }
    }
}
