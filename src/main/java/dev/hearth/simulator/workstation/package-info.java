// SPDX-License-Identifier: Apache-2.0
/**
 * In-memory versions of the workstation's storage and settings, so that Practice mode does not touch the user's own.
 */
@NullMarked
package dev.hearth.simulator.workstation;

import org.jspecify.annotations.NullMarked;
