// SPDX-License-Identifier: Apache-2.0
/** The details of a step: what it does, waits for, found, or failed with. Tested with the pages that show them. */
@NullMarked
package dev.hearth.ui.steps;

import org.jspecify.annotations.NullMarked;
