// SPDX-License-Identifier: Apache-2.0
/**
 * The page that plans addresses: fields, map, conflicts, the router's recipe. Its view-model is tested without a
 * toolkit.
 */
@NullMarked
package dev.hearth.ui.page.network;

import org.jspecify.annotations.NullMarked;
