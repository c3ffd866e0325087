// SPDX-License-Identifier: Apache-2.0
/** Normalizes text and paths as users type or paste them. */
@NullMarked
package dev.hearth.domain.input;

import org.jspecify.annotations.NullMarked;
