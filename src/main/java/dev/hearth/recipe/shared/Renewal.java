// SPDX-License-Identifier: Apache-2.0
package dev.hearth.recipe.shared;

import dev.hearth.port.LiveObject;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.Optional;

/**
 * Whether a certificate goes on: cert-manager calls it Ready until the day it ends, also while nobody gives it the next
 * one.
 */
public final class Renewal {
    /** One takes some minutes, and after a failure cert-manager tries again in an hour. */
    private static final Duration GRACE = Duration.ofHours(2);

    private Renewal() {}

    /**
     * When it ends, where it should have been renewed by now.
     *
     * @param certificate of cert-manager
     */
    public static Optional<LocalDate> missed(LiveObject certificate, Instant now) {
        boolean due = certificate
                .text("status", "renewalTime")
                .map(Instant::parse)
                .filter(time -> time.plus(GRACE).isBefore(now))
                .isPresent();
        return certificate
                .text("status", "notAfter")
                .filter(end -> due)
                .map(end -> LocalDate.ofInstant(Instant.parse(end), ZoneOffset.UTC));
    }
}
