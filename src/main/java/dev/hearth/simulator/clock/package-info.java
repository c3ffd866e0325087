// SPDX-License-Identifier: Apache-2.0
/**
 * Clocks for simulated time: an accelerated clock for Practice mode, and a fast-forwarding clock for tests and the
 * self-check.
 */
@NullMarked
package dev.hearth.simulator.clock;

import org.jspecify.annotations.NullMarked;
