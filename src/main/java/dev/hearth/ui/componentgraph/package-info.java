// SPDX-License-Identifier: Apache-2.0
/**
 * The dependency graph of k3s and its components, and the pane that describes the selected one. The Review, Build and
 * Cluster pages share it.
 */
@NullMarked
package dev.hearth.ui.componentgraph;

import org.jspecify.annotations.NullMarked;
