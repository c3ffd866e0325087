// SPDX-License-Identifier: Apache-2.0
/**
 * The Welcome page: create a cluster, open a saved one, or start Practice mode. The view model is tested without a
 * toolkit.
 */
@NullMarked
package dev.hearth.ui.page.welcome;

import org.jspecify.annotations.NullMarked;
