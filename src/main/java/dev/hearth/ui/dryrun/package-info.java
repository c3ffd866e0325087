// SPDX-License-Identifier: Apache-2.0
/**
 * Dry runs, their results, and the display of planned changes, which several pages share. The results are tested as
 * plain values.
 */
@NullMarked
package dev.hearth.ui.dryrun;

import org.jspecify.annotations.NullMarked;
