// SPDX-License-Identifier: Apache-2.0
/** Sensitive values that must never be printed, and their redaction. */
@NullMarked
package dev.hearth.domain.secret;

import org.jspecify.annotations.NullMarked;
