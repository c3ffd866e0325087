// SPDX-License-Identifier: Apache-2.0
/**
 * The interfaces through which Hearth accesses external systems, and the value types in their signatures. Each port has
 * a real adapter and a simulated one, and a contract test runs the same cases against both.
 */
@NullMarked
package dev.hearth.port;

import org.jspecify.annotations.NullMarked;
