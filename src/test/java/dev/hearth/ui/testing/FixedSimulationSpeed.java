// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.testing;

import dev.hearth.application.practice.SimulationSpeed;

/** Reports a fixed speed for a clock that stands still. */
final class FixedSimulationSpeed implements SimulationSpeed {
    @Override
    public double factor() {
        return 5;
    }

    @Override
    public void setFactor(double factor) {
        throw new UnsupportedOperationException("The speed of the test clock cannot be changed");
    }
}
