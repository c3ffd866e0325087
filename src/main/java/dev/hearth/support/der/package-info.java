// SPDX-License-Identifier: Apache-2.0
/** Reads and writes the ASN.1 DER elements of keys and certificates, for which the JDK has no public API. */
@NullMarked
package dev.hearth.support.der;

import org.jspecify.annotations.NullMarked;
