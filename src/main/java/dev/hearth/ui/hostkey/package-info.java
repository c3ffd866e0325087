// SPDX-License-Identifier: Apache-2.0
/**
 * Asks the user to confirm SSH host keys before anything is sent to a node or a Git host. The check is tested without a
 * toolkit, and the dialog with screenshots.
 */
@NullMarked
package dev.hearth.ui.hostkey;

import org.jspecify.annotations.NullMarked;
