// SPDX-License-Identifier: Apache-2.0
/**
 * User-facing texts from the bundles in resources/dev/hearth/texts, shared by the UI and the CLI. Tests check that
 * every language has the same keys and placeholders.
 */
@NullMarked
package dev.hearth.i18n;

import org.jspecify.annotations.NullMarked;
