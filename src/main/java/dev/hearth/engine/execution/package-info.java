// SPDX-License-Identifier: Apache-2.0
/**
 * Executes plans. It adds virtual threads, the clock and the journal to the side-effect-free logic in
 * {@code engine.state}. Tests cancel and kill runs at every event.
 */
@NullMarked
package dev.hearth.engine.execution;

import org.jspecify.annotations.NullMarked;
