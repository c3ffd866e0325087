// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.review;

import dev.hearth.i18n.Texts;
import dev.hearth.port.DownloadEstimate;
import dev.hearth.ui.dryrun.DurationEstimate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** Formats the estimated duration of a run and the basis of the estimate. */
record DurationEstimateText(Texts texts) {
    private static final long MINUTE = 60;

    /** Formats a range in whole minutes. The minimum is rounded to the nearest minute and the maximum is rounded up. */
    String format(DurationEstimate.Range span) {
        long minMinutes = Math.max(1, (span.min().toSeconds() + MINUTE / 2) / MINUTE);
        long maxMinutes = Math.ceilDiv(span.max().toSeconds(), MINUTE);
        if (maxMinutes <= 1) {
            return texts.get("review.time.short");
        }
        return minMinutes >= maxMinutes
                ? texts.get("review.time.about", Map.of("minutes", String.valueOf(maxMinutes)))
                : texts.get(
                        "review.time.range",
                        Map.of("least", String.valueOf(minMinutes), "most", String.valueOf(maxMinutes)));
    }

    /** Formats a range for the start of a sentence. */
    String formatCapitalized(DurationEstimate.Range span) {
        String time = format(span);
        return time.substring(0, 1).toUpperCase(Locale.ROOT) + time.substring(1);
    }

    /**
     * Describes how much of the time is spent waiting for the certificate authority and for DNS. Empty if it is
     * negligible.
     */
    Optional<String> externalWaitText(DurationEstimate forecast) {
        return forecast.external().max().toSeconds() < MINUTE / 2
                ? Optional.empty()
                : Optional.of(texts.get("review.time.outside", Map.of("time", format(forecast.external()))));
    }

    /** Describes the basis of the estimate, one line per factor. */
    List<String> basisLines(DurationEstimate forecast, Optional<DownloadEstimate> downloads) {
        List<String> lines = new ArrayList<>();
        String steps = forecast.knownSteps() == 0 ? "none" : forecast.knownSteps() == forecast.steps() ? "all" : "some";
        lines.add(texts.get(
                "review.time.steps." + steps + (forecast.runs() == 1 ? ".one" : ""),
                Map.of(
                        "known",
                        String.valueOf(forecast.knownSteps()),
                        "steps",
                        String.valueOf(forecast.steps()),
                        "runs",
                        String.valueOf(forecast.runs()))));
        downloads
                .filter(known -> known.pendingBytes() > 0)
                .ifPresent(known -> lines.add(known.bytesPerSecond()
                        .map(speed -> texts.get(
                                "review.time.bandwidth",
                                Map.of("speed", String.valueOf(Math.max(1, Math.round(speed * 8 / 1e6))))))
                        .orElseGet(() -> texts.get("review.time.bandwidth.unknown"))));
        downloads
                .flatMap(DownloadEstimate::latency)
                .ifPresent(latency ->
                        lines.add(texts.get("review.time.latency", Map.of("millis", formatMillis(latency)))));
        return List.copyOf(lines);
    }

    private static String formatMillis(Duration latency) {
        return latency.toMillis() >= 10
                ? String.valueOf(latency.toMillis())
                : String.format(Locale.ROOT, "%.1f", latency.toNanos() / 1e6);
    }
}
