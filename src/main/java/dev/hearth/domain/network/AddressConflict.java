// SPDX-License-Identifier: Apache-2.0
package dev.hearth.domain.network;

import java.util.Comparator;
import java.util.List;

/**
 * A conflict between two owners of IP addresses.
 *
 * @param owner the owner whose address should be changed to resolve the conflict
 * @param other sorts after {@code owner}, so that each pair has one canonical form
 * @param addresses the addresses in conflict
 */
public record AddressConflict(AddressConflictCode code, AddressOwner owner, AddressOwner other, AddressRange addresses)
        implements Comparable<AddressConflict> {
    private static final Comparator<AddressConflict> ORDER = Comparator.comparing(AddressConflict::owner)
            .thenComparing(AddressConflict::other)
            .thenComparing(AddressConflict::code)
            .thenComparing(conflict -> conflict.addresses.first());

    public AddressConflict {
        if (owner.compareTo(other) >= 0) {
            throw new IllegalArgumentException(owner + " does not come before " + other);
        }
    }

    /** Creates a conflict from two owners in any order. */
    static AddressConflict between(
            AddressConflictCode code, AddressOwner first, AddressOwner second, AddressRange addresses) {
        return first.compareTo(second) < 0
                ? new AddressConflict(code, first, second, addresses)
                : new AddressConflict(code, second, first, addresses);
    }

    /** Returns both owners, starting with the one whose address should be changed. */
    public List<AddressOwner> owners() {
        return List.of(owner, other);
    }

    @Override
    public int compareTo(AddressConflict that) {
        return ORDER.compare(this, that);
    }
}
