// SPDX-License-Identifier: Apache-2.0
package dev.hearth.bootstrap;

import dev.hearth.application.practice.SimulationSpeed;
import dev.hearth.simulator.clock.AcceleratedClock;

/** Exposes the speed of the simulated homelab's clock to the UI. */
record PracticeSpeedControl(AcceleratedClock clock) implements SimulationSpeed {
    @Override
    public double factor() {
        return clock.factor();
    }

    @Override
    public void setFactor(double factor) {
        clock.setFactor(factor);
    }
}
