// SPDX-License-Identifier: Apache-2.0
/**
 * The simulated homelab: in-memory implementations of the ports, with faults that can be injected.
 *
 * <p>It handles commands by name and arguments and never interprets a script. The simulation advances in small ticks
 * whenever it is accessed, so there is no thread to wait for. It is verified by the same contract tests as the real
 * adapters.
 */
@NullMarked
package dev.hearth.simulator;

import org.jspecify.annotations.NullMarked;
