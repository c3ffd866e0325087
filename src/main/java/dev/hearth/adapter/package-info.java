// SPDX-License-Identifier: Apache-2.0
/**
 * Code shared by several adapters: the pinned host keys used for both nodes and Git over SSH, the TLS trust managers,
 * the overall timeout for a call, and the parsing of YAML files that users edit.
 *
 * <p>It depends on JSch, as the SSH and Git adapters do, but on no adapter. It is tested with temporary files and
 * through the adapters' protocol tests.
 */
@NullMarked
package dev.hearth.adapter;

import org.jspecify.annotations.NullMarked;
