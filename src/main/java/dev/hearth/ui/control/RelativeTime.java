// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.control;

import dev.hearth.i18n.Texts;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;

/** Formats the time since an instant as text. */
public final class RelativeTime {
    private RelativeTime() {}

    public static String format(Instant then, Instant now, Texts texts) {
        Duration age = Duration.between(then, now);
        if (age.toMinutes() < 1) {
            return texts.get("age.now");
        } else if (age.toHours() < 1) {
            return texts.get("age.minutes", Map.of("count", age.toMinutes()));
        } else if (age.toDays() < 1) {
            return texts.get("age.hours", Map.of("count", age.toHours()));
        }
        return age.toDays() == 1 ? texts.get("age.day") : texts.get("age.days", Map.of("count", age.toDays()));
    }

    /** Like {@link #format}, but gives seconds within the last minute. */
    public static String formatWithSeconds(Instant then, Instant now, Texts texts) {
        Duration age = Duration.between(then, now);
        return age.toMinutes() < 1 && age.toSeconds() > 0
                ? texts.get("age.seconds", Map.of("count", age.toSeconds()))
                : format(then, now, texts);
    }
}
