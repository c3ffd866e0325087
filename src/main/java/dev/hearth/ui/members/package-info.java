// SPDX-License-Identifier: Apache-2.0
/** The live list of a cluster's nodes, as the API server reports them. Tested with the pages that show it. */
@NullMarked
package dev.hearth.ui.members;

import org.jspecify.annotations.NullMarked;
