// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.subnetmap;

import dev.hearth.domain.network.AddressRange;
import dev.hearth.domain.network.Ipv4;

/**
 * A drag of an address range.
 *
 * @param start the range when the drag began
 * @param handle the part being dragged
 * @param anchor the address under the pointer when the drag began
 */
record RangeDrag(AddressRange start, Handle handle, Ipv4 anchor) {
    /** The part of a range that is dragged. */
    enum Handle {
        WHOLE,
        FIRST,
        LAST
    }

    /** Begins a drag. Grabbing the first or last cell of a range of three or more moves only that end. */
    static RangeDrag begin(AddressRange range, Ipv4 anchor) {
        Handle handle = range.size() < 3
                ? Handle.WHOLE
                : anchor.equals(range.first())
                        ? Handle.FIRST
                        : anchor.equals(range.last()) ? Handle.LAST : Handle.WHOLE;
        return new RangeDrag(range, handle, anchor);
    }

    /**
     * Returns the range with the pointer at {@code pointer}. It stays within {@code hosts}, and its ends never cross.
     */
    AddressRange rangeAt(Ipv4 pointer, AddressRange hosts) {
        Ipv4 clamped = pointer.compareTo(hosts.first()) < 0
                ? hosts.first()
                : pointer.compareTo(hosts.last()) > 0 ? hosts.last() : pointer;
        return switch (handle) {
            case FIRST -> new AddressRange(clamped.compareTo(start.last()) > 0 ? start.last() : clamped, start.last());
            case LAST ->
                new AddressRange(start.first(), clamped.compareTo(start.first()) < 0 ? start.first() : clamped);
            case WHOLE -> shift(pointer.bits() - anchor.bits(), hosts);
        };
    }

    private AddressRange shift(long requestedOffset, AddressRange hosts) {
        if (start.size() > hosts.size()) {
            return start;
        }
        long minOffset = hosts.first().bits() - start.first().bits();
        long maxOffset = hosts.last().bits() - start.last().bits();
        long offset = Math.max(minOffset, Math.min(maxOffset, requestedOffset));
        return new AddressRange(start.first().plus(offset), start.last().plus(offset));
    }
}
