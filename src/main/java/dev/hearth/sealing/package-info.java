// SPDX-License-Identifier: Apache-2.0
/**
 * Seals and unseals values offline, byte-compatible with Sealed Secrets. It depends only on java.base,
 * {@code domain.checksum}, {@code domain.secret} and {@code support.der}. Tests use values sealed by upstream's code
 * and an independent implementation.
 */
@NullMarked
package dev.hearth.sealing;

import org.jspecify.annotations.NullMarked;
