// SPDX-License-Identifier: Apache-2.0
package dev.hearth.domain.problem;

import java.time.Duration;

/** Formats durations for display, with no more precision than is useful. */
public final class DurationFormat {
    private DurationFormat() {}

    /** Returns a text such as {@code 42 s}, {@code 30 min}, {@code 3 h 5 min} or {@code 1095 d}. */
    public static String format(Duration duration) {
        if (duration.toDays() > 1) {
            return duration.toDays() + " d";
        }
        return duration.toMinutes() < 1
                ? duration.toSeconds() + " s"
                : duration.toHours() < 1
                        ? duration.toMinutes() + " min"
                        : duration.toHours() + " h " + duration.toMinutesPart() + " min";
    }
}
