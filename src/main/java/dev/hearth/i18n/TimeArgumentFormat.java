// SPDX-License-Identifier: Apache-2.0
package dev.hearth.i18n;

import dev.hearth.domain.problem.DurationFormat;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.Optional;
import java.util.regex.Pattern;

/** Formats times in message arguments for display, in the local time zone and with no more precision than is useful. */
final class TimeArgumentFormat {
    private static final Pattern INSTANT = Pattern.compile("\\d{4}-\\d\\d-\\d\\dT\\d\\d:\\d\\d:\\d\\d(\\.\\d+)?Z");
    private static final DateTimeFormatter LOCAL_TIME =
            DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm").withZone(ZoneId.systemDefault());

    private TimeArgumentFormat() {}

    /** Formats an ISO 8601 instant in the local time zone. Any other text is returned unchanged. */
    static String formatInstant(String text) {
        return INSTANT.matcher(text).matches() ? LOCAL_TIME.format(Instant.parse(text)) : text;
    }

    /** Formats a number of seconds with {@link DurationFormat}. Returns empty if the text is not a whole number. */
    static Optional<String> formatSeconds(String seconds) {
        return seconds.matches("\\d{1,12}")
                ? Optional.of(DurationFormat.format(Duration.ofSeconds(Long.parseLong(seconds))))
                : Optional.empty();
    }
}
