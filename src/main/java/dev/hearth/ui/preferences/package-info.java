// SPDX-License-Identifier: Apache-2.0
/**
 * User preferences that apply to all clusters: theme, language, animations, data folder and proxy. The view model is
 * tested without a toolkit, and the dialog on the headless toolkit.
 */
@NullMarked
package dev.hearth.ui.preferences;

import org.jspecify.annotations.NullMarked;
