// SPDX-License-Identifier: Apache-2.0
/**
 * The run events, the fold that computes the run state from them, and a pure scheduler. It uses no clock, threads or
 * files.
 */
@NullMarked
package dev.hearth.engine.state;

import org.jspecify.annotations.NullMarked;
