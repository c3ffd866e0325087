// SPDX-License-Identifier: Apache-2.0
/**
 * The command-line interface. It uses the same use cases as the window, and prints events as text or JSON lines. It is
 * tested by running commands on the simulated homelab.
 */
@NullMarked
package dev.hearth.cli;

import org.jspecify.annotations.NullMarked;
