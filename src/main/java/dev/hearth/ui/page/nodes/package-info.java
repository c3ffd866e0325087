// SPDX-License-Identifier: Apache-2.0
/**
 * The Nodes page: SSH access, host keys, secrets and preflight checks. Its parts are in the subpackages, whose view
 * models are tested without a toolkit.
 */
@NullMarked
package dev.hearth.ui.page.nodes;

import org.jspecify.annotations.NullMarked;
