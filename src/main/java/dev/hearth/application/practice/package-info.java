// SPDX-License-Identifier: Apache-2.0
/** The controls of Practice mode: injectable faults and the simulation speed. */
@NullMarked
package dev.hearth.application.practice;

import org.jspecify.annotations.NullMarked;
