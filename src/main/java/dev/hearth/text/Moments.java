// SPDX-License-Identifier: Apache-2.0
package dev.hearth.text;

import dev.hearth.domain.problem.Span;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.Optional;
import java.util.regex.Pattern;

/** Times in facts, as people read them: where they are, and no finer than anybody asks for. */
final class Moments {
    private static final Pattern INSTANT = Pattern.compile("\\d{4}-\\d\\d-\\d\\dT\\d\\d:\\d\\d:\\d\\d(\\.\\d+)?Z");
    private static final DateTimeFormatter HERE =
            DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm").withZone(ZoneId.systemDefault());

    private Moments() {}

    /** An instant of ISO 8601 by this computer's clock; any other text as it is. */
    static String moment(String text) {
        return INSTANT.matcher(text).matches() ? HERE.format(Instant.parse(text)) : text;
    }

    /** Seconds as {@link Span} has them; empty for what is no whole number. */
    static Optional<String> span(String seconds) {
        return seconds.matches("\\d{1,12}")
                ? Optional.of(Span.of(Duration.ofSeconds(Long.parseLong(seconds))))
                : Optional.empty();
    }
}
