// SPDX-License-Identifier: Apache-2.0
/** Basic access to JavaFX: its thread, the theme, fonts and icons. Tested on the headless toolkit. */
@NullMarked
package dev.hearth.ui.fx;

import org.jspecify.annotations.NullMarked;
