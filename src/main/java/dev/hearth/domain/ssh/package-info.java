// SPDX-License-Identifier: Apache-2.0
/**
 * Parsers for OpenSSH client configuration and for lists of user@host:port. No I/O; depends only on java.base and
 * {@code domain.network}.
 */
@NullMarked
package dev.hearth.domain.ssh;

import org.jspecify.annotations.NullMarked;
