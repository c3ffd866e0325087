// SPDX-License-Identifier: Apache-2.0
/**
 * The view model of the node list and the controls bound to it, shared by the Nodes page and the dialogs that add a
 * node or import a cluster.
 */
@NullMarked
package dev.hearth.ui.page.nodes.editor;

import org.jspecify.annotations.NullMarked;
