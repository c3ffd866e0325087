// SPDX-License-Identifier: Apache-2.0
/** The dialog that adds a node to an existing cluster: host details, preflight checks and a review of the changes. */
@NullMarked
package dev.hearth.ui.page.nodes.addnode;

import org.jspecify.annotations.NullMarked;
