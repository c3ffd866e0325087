// SPDX-License-Identifier: Apache-2.0
/**
 * The application and its single window, which assembles the pages into the wizard. No other UI package depends on it.
 * Tested on the headless toolkit with in-memory adapters.
 */
@NullMarked
package dev.hearth.ui.window;

import org.jspecify.annotations.NullMarked;
