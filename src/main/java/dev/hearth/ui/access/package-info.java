// SPDX-License-Identifier: Apache-2.0
/** The cards for accessing a cluster, which the Done page and the dashboard share. */
@NullMarked
package dev.hearth.ui.access;

import org.jspecify.annotations.NullMarked;
