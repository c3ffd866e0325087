// SPDX-License-Identifier: Apache-2.0
/**
 * The single draft that all pages share, and the models of its fields. Uses only javafx.beans, not the toolkit, and is
 * tested as plain values.
 */
@NullMarked
package dev.hearth.ui.draft;

import org.jspecify.annotations.NullMarked;
