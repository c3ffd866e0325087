// SPDX-License-Identifier: Apache-2.0
/**
 * The named shell commands and scripts that Hearth runs on Linux nodes, and strict parsers for their output. The
 * simulator implements the same commands.
 */
@NullMarked
package dev.hearth.node;

import org.jspecify.annotations.NullMarked;
