// SPDX-License-Identifier: Apache-2.0
package dev.hearth.application.practice;

import java.util.List;
import java.util.Optional;

/**
 * The controls that the window offers in Practice mode, which uses a simulated homelab: injectable faults and the
 * simulation speed. A real homelab has neither.
 */
public record PracticeControls(
        boolean isPractice, List<InjectableFault> faults, Optional<SimulationSpeed> simulationSpeed) {}
