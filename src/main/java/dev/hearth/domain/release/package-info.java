// SPDX-License-Identifier: Apache-2.0
/** Component versions and their download locations. No I/O. */
@NullMarked
package dev.hearth.domain.release;

import org.jspecify.annotations.NullMarked;
