// SPDX-License-Identifier: Apache-2.0
/**
 * The Recovery page: the recovery kit's path and passphrase, where a copy is kept, and an older kit to restore from.
 * The view model is tested without a toolkit.
 */
@NullMarked
package dev.hearth.ui.page.recovery;

import org.jspecify.annotations.NullMarked;
