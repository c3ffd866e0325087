// SPDX-License-Identifier: Apache-2.0
package dev.hearth.domain.problem;

import java.time.Duration;

/** How long something is, as a fact that people read: no finer than anybody asks for. */
public final class Span {
    private Span() {}

    /** {@code 42 s}, {@code 30 min}, {@code 3 h 5 min} or {@code 1095 d}. */
    public static String of(Duration span) {
        if (span.toDays() > 1) {
            return span.toDays() + " d";
        }
        return span.toMinutes() < 1
                ? span.toSeconds() + " s"
                : span.toHours() < 1
                        ? span.toMinutes() + " min"
                        : span.toHours() + " h " + span.toMinutesPart() + " min";
    }
}
