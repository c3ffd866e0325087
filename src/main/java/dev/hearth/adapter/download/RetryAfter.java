// SPDX-License-Identifier: Apache-2.0
package dev.hearth.adapter.download;

import java.net.http.HttpHeaders;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.Optional;

/** Parses the Retry-After header, which holds a number of seconds or a date (RFC 9110, section 10.2.3). */
final class RetryAfter {

    private static final Duration MIN_PAUSE = Duration.ofSeconds(1);

    private RetryAfter() {}

    /**
     * Returns the requested pause, or empty if the header is missing or malformed. A date is compared with the
     * response's own Date header if there is one, because this computer's clock may be wrong.
     */
    static Optional<Duration> parse(HttpHeaders headers, Instant now) {
        String value = headers.firstValue("Retry-After").orElse("").strip();
        Instant sentAt =
                headers.firstValue("Date").flatMap(RetryAfter::parseDate).orElse(now);
        Optional<Duration> pause = value.matches("[0-9]{1,15}")
                ? Optional.of(Duration.ofSeconds(Long.parseLong(value)))
                : parseDate(value).map(date -> Duration.between(sentAt, date));
        return pause.map(requested -> requested.compareTo(MIN_PAUSE) < 0 ? MIN_PAUSE : requested);
    }

    private static Optional<Instant> parseDate(String text) {
        try {
            return Optional.of(DateTimeFormatter.RFC_1123_DATE_TIME.parse(text, Instant::from));
        } catch (DateTimeParseException e) {
            return Optional.empty();
        }
    }
}
