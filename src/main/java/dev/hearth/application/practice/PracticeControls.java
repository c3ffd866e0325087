// SPDX-License-Identifier: Apache-2.0
package dev.hearth.application.practice;

import java.util.List;
import java.util.Optional;

/** The controls that the window offers in Practice mode. A real homelab has no faults and no simulation speed. */
public record PracticeControls(
        boolean isPractice, List<InjectableFault> faults, Optional<SimulationSpeed> simulationSpeed) {}
