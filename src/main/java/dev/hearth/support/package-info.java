// SPDX-License-Identifier: Apache-2.0
/** Small general-purpose classes: atomic file writes, parallel calls, shell quoting and the verification cache. */
@NullMarked
package dev.hearth.support;

import org.jspecify.annotations.NullMarked;
