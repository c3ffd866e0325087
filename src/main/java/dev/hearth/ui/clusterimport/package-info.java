// SPDX-License-Identifier: Apache-2.0
/**
 * Import of clusters that were not created on this computer: their plan is saved locally and opened. Tested without a
 * toolkit, together with the dialogs that use it.
 */
@NullMarked
package dev.hearth.ui.clusterimport;

import org.jspecify.annotations.NullMarked;
