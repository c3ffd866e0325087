// SPDX-License-Identifier: Apache-2.0
package dev.hearth.domain.network;

import java.util.Comparator;
import java.util.List;

/**
 * A conflict between two address owners.
 *
 * @param owner the owner that should move
 * @param other sorts after {@code owner}, so that each pair has one canonical form
 * @param addresses the addresses in conflict
 */
public record AddressConflict(ConflictCode code, AddressOwner owner, AddressOwner other, AddressRange addresses)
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
    static AddressConflict between(ConflictCode code, AddressOwner first, AddressOwner second, AddressRange addresses) {
        return first.compareTo(second) < 0
                ? new AddressConflict(code, first, second, addresses)
                : new AddressConflict(code, second, first, addresses);
    }

    /** Returns both owners, starting with the one that should move. */
    public List<AddressOwner> owners() {
        return List.of(owner, other);
    }

    @Override
    public int compareTo(AddressConflict that) {
        return ORDER.compare(this, that);
    }
}
