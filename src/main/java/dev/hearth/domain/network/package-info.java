// SPDX-License-Identifier: Apache-2.0
/** IPv4 address planning: subnets, ranges, address plans, conflict detection and suggestions. No I/O. */
@NullMarked
package dev.hearth.domain.network;

import org.jspecify.annotations.NullMarked;
