// SPDX-License-Identifier: Apache-2.0
/** SHA-256 checksums. */
@NullMarked
package dev.hearth.domain.checksum;

import org.jspecify.annotations.NullMarked;
