// SPDX-License-Identifier: Apache-2.0
package dev.hearth.application.practice;

/** Controls the speed of the simulated clock. Its methods are thread-safe and fast. */
public interface SimulationSpeed {
    /** Returns the number of simulated seconds per real second. */
    double factor();

    void setFactor(double factor);
}
