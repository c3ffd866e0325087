// SPDX-License-Identifier: Apache-2.0
/**
 * Controls shared by several pages, such as cards, fields and problem rows. They depend on ui.draft, ui.fx, i18n and
 * domain, but not on pages or the wizard. Calculations are tested as plain values, and controls on the headless
 * toolkit.
 */
@NullMarked
package dev.hearth.ui.control;

import org.jspecify.annotations.NullMarked;
