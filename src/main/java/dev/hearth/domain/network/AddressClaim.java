// SPDX-License-Identifier: Apache-2.0
package dev.hearth.domain.network;

/** An address range and its owner. */
public record AddressClaim(AddressOwner owner, AddressRange addresses) {
    public static AddressClaim of(AddressOwner owner, Ipv4 address) {
        return new AddressClaim(owner, AddressRange.single(address));
    }
}
