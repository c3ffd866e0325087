// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.review;

import dev.hearth.port.Supplies;
import dev.hearth.text.Texts;
import dev.hearth.ui.changes.Forecast;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** How long a run will take, and what that rests on, in words. */
record HowLong(Texts texts) {
    private static final long MINUTE = 60;

    /** In whole minutes, as people reckon: the least is rounded, the most is rounded up. */
    String of(Forecast.Span span) {
        long least = Math.max(1, (span.least().toSeconds() + MINUTE / 2) / MINUTE);
        long most = Math.ceilDiv(span.most().toSeconds(), MINUTE);
        if (most <= 1) {
            return texts.get("review.time.short");
        }
        return least >= most
                ? texts.get("review.time.about", Map.of("minutes", String.valueOf(most)))
                : texts.get("review.time.range", Map.of("least", String.valueOf(least), "most", String.valueOf(most)));
    }

    /** The same where it begins a sentence. */
    String alone(Forecast.Span span) {
        String time = of(span);
        return time.substring(0, 1).toUpperCase(Locale.ROOT) + time.substring(1);
    }

    /** How much of it waits for others; empty when that does not count. */
    Optional<String> outside(Forecast forecast) {
        return forecast.outside().most().toSeconds() < MINUTE / 2
                ? Optional.empty()
                : Optional.of(texts.get("review.time.outside", Map.of("time", of(forecast.outside()))));
    }

    /** What it rests on, a line each. */
    List<String> basis(Forecast forecast, Optional<Supplies> supplies) {
        List<String> lines = new ArrayList<>();
        String steps = forecast.known() == 0 ? "none" : forecast.known() == forecast.steps() ? "all" : "some";
        lines.add(texts.get(
                "review.time.steps." + steps + (forecast.runs() == 1 ? ".one" : ""),
                Map.of(
                        "known",
                        String.valueOf(forecast.known()),
                        "steps",
                        String.valueOf(forecast.steps()),
                        "runs",
                        String.valueOf(forecast.runs()))));
        supplies.filter(known -> known.bytes() > 0)
                .ifPresent(known -> lines.add(known.speed()
                        .map(speed -> texts.get(
                                "review.time.line",
                                Map.of("speed", String.valueOf(Math.max(1, Math.round(speed * 8 / 1e6))))))
                        .orElseGet(() -> texts.get("review.time.line.unknown"))));
        supplies.flatMap(Supplies::answer)
                .ifPresent(answer -> lines.add(texts.get("review.time.answer", Map.of("millis", millis(answer)))));
        return List.copyOf(lines);
    }

    private static String millis(Duration answer) {
        return answer.toMillis() >= 10
                ? String.valueOf(answer.toMillis())
                : String.format(Locale.ROOT, "%.1f", answer.toNanos() / 1e6);
    }
}
