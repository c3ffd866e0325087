// SPDX-License-Identifier: Apache-2.0
package dev.hearth.domain.network;

import java.util.List;

/**
 * An IP address or range on the LAN, and the owner that uses it, such as a node, the VIP or the router's DHCP server.
 */
public record AddressClaim(AddressOwner owner, AddressRange addresses) {
    public static AddressClaim of(AddressOwner owner, Ipv4 address) {
        return new AddressClaim(owner, AddressRange.single(address));
    }

    /** Returns one claim for each range. */
    public static List<AddressClaim> allOf(AddressOwner owner, AddressRanges ranges) {
        return ranges.list().stream()
                .map(range -> new AddressClaim(owner, range))
                .toList();
    }
}
