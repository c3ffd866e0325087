// SPDX-License-Identifier: Apache-2.0
/**
 * Shows a plan as a graph: groups of steps in lanes (one per node and one for the cluster), their dependencies and the
 * reasons for them. The model and layout are pure, and are tested with invariants on random plans and an approved text
 * rendering. The views only draw them.
 */
@NullMarked
package dev.hearth.ui.graph;

import org.jspecify.annotations.NullMarked;
