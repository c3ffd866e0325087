// SPDX-License-Identifier: Apache-2.0
/**
 * The dashboard of an existing cluster: the state of its plan, its nodes and the maintenance operations. The view
 * models are tested without a toolkit, using recorded dry runs and a fake clock.
 */
@NullMarked
package dev.hearth.ui.page.cluster;

import org.jspecify.annotations.NullMarked;
