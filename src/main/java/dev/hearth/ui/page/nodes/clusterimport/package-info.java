// SPDX-License-Identifier: Apache-2.0
/** The form that imports an existing k3s cluster not created by Hearth, by inspecting one of its servers. */
@NullMarked
package dev.hearth.ui.page.nodes.clusterimport;

import org.jspecify.annotations.NullMarked;
