// SPDX-License-Identifier: Apache-2.0
/**
 * The JavaFX user interface. Views are written in Java, contain no logic and have stable ids. View models are tested
 * without a toolkit. A page never uses another page, and only ui.fx.UiThread calls Platform.
 */
@NullMarked
package dev.hearth.ui;

import org.jspecify.annotations.NullMarked;
