// SPDX-License-Identifier: Apache-2.0
package dev.hearth.preflight;

import java.time.Duration;

/**
 * The offset of a node's clock from the workstation's.
 *
 * <p>The node's clock is read at some point between request and response: usually immediately, but seconds later if
 * sudo waits for a DNS server or the node is busy.
 *
 * @param offset the offset, assuming that the clock was read immediately; negative if the node is behind
 * @param roundTrip the round-trip time; the true offset may be up to this much smaller
 */
record NodeClockOffset(Duration offset, Duration roundTrip) {
    static final NodeClockOffset WORKSTATION = new NodeClockOffset(Duration.ZERO, Duration.ZERO);

    /** Returns the skew between two clocks, assuming that both were read immediately. */
    Duration skewFrom(NodeClockOffset other) {
        return offset.minus(other.offset).abs();
    }

    /** Returns the smallest skew that is consistent with the round-trip times. It is never negative. */
    Duration minimumSkewFrom(NodeClockOffset other) {
        Duration minimum = skewFrom(other).minus(offset.compareTo(other.offset) > 0 ? roundTrip : other.roundTrip);
        return minimum.isNegative() ? Duration.ZERO : minimum;
    }
}
