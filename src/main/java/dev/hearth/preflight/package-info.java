// SPDX-License-Identifier: Apache-2.0
/**
 * Preflight checks and failure diagnosis: the data to collect, the rules that evaluate it, and the remediations to
 * offer. Tested with tables of survey data.
 */
@NullMarked
package dev.hearth.preflight;

import org.jspecify.annotations.NullMarked;
