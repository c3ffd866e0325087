// SPDX-License-Identifier: Apache-2.0
package dev.hearth.domain.network;

import java.util.Optional;

/**
 * An IP address that a machine obtained by DHCP.
 *
 * @param server the DHCP server; empty if the machine does not report it
 */
public record DhcpLease(Ipv4 address, Optional<Ipv4> server) {}
