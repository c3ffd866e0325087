// SPDX-License-Identifier: Apache-2.0
/**
 * Integration with the workstation's desktop through each operating system's own commands. It needs no library and
 * starts nothing that outlives Hearth. Tested with standard Linux commands as substitutes.
 */
@NullMarked
package dev.hearth.adapter.desktop;

import org.jspecify.annotations.NullMarked;
