// SPDX-License-Identifier: Apache-2.0
/**
 * The composition root: wiring, paths, version and the entry point of the command line. This is the only package that
 * may depend on all others.
 */
@NullMarked
package dev.hearth.bootstrap;

import org.jspecify.annotations.NullMarked;
