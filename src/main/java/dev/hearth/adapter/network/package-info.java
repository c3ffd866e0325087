// SPDX-License-Identifier: Apache-2.0
/**
 * The network as seen from the workstation: its interfaces, reachable hosts and ports, and API server certificates. It
 * only inspects and trusts nothing that it reads; code that relies on a certificate verifies it elsewhere. Tested on
 * loopback.
 */
@NullMarked
package dev.hearth.adapter.network;

import org.jspecify.annotations.NullMarked;
