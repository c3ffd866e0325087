// SPDX-License-Identifier: Apache-2.0
/**
 * Errors and warnings as values, each with a code, a field and a suggested fix. A test checks that every code has texts
 * in every language.
 */
@NullMarked
package dev.hearth.domain.problem;

import org.jspecify.annotations.NullMarked;
