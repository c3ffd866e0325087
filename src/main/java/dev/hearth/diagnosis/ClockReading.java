// SPDX-License-Identifier: Apache-2.0
package dev.hearth.diagnosis;

import java.time.Duration;

/**
 * A node's clock against the desktop's. It was read at some moment between question and answer: mostly at once, but
 * seconds later where sudo waits for a name server, or the machine is busy.
 *
 * @param ahead if it was read at once; negative where it is behind
 * @param took from question to answer: it may be less ahead by as much
 */
record ClockReading(Duration ahead, Duration took) {
    static final ClockReading DESKTOP = new ClockReading(Duration.ZERO, Duration.ZERO);

    /** How far the two are apart if both were read at once. */
    Duration from(ClockReading other) {
        return ahead.minus(other.ahead).abs();
    }

    /** How far the two are apart whenever they were read; zero or more. */
    Duration surelyFrom(ClockReading other) {
        Duration least = from(other).minus(ahead.compareTo(other.ahead) > 0 ? took : other.took);
        return least.isNegative() ? Duration.ZERO : least;
    }
}
