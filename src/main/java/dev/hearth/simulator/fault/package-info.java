// SPDX-License-Identifier: Apache-2.0
/** The faults that can be injected into the simulated homelab, and the plan settings that they need. */
@NullMarked
package dev.hearth.simulator.fault;

import org.jspecify.annotations.NullMarked;
