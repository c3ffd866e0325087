// SPDX-License-Identifier: Apache-2.0
/** The state of the preflight checks and the views of their findings, including accepted warnings and remediations. */
@NullMarked
package dev.hearth.ui.page.nodes.preflight;

import org.jspecify.annotations.NullMarked;
