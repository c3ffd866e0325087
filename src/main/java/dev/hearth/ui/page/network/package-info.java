// SPDX-License-Identifier: Apache-2.0
/**
 * The Network page: address fields, subnet map, conflicts and router instructions. The view model is tested without a
 * toolkit.
 */
@NullMarked
package dev.hearth.ui.page.network;

import org.jspecify.annotations.NullMarked;
