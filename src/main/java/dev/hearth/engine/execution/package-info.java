// SPDX-License-Identifier: Apache-2.0
/**
 * Executes plans around the pure {@code engine.state} core, adding virtual threads, the clock and the journal. Tests
 * cancel and kill runs at every event.
 */
@NullMarked
package dev.hearth.engine.execution;

import org.jspecify.annotations.NullMarked;
