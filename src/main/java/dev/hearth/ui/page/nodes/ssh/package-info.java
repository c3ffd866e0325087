// SPDX-License-Identifier: Apache-2.0
/**
 * SSH access to the nodes of a draft: secrets, key files, agent keys, connection tests, and the mapping of SSH problems
 * to input fields.
 */
@NullMarked
package dev.hearth.ui.page.nodes.ssh;

import org.jspecify.annotations.NullMarked;
