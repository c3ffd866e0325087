// SPDX-License-Identifier: Apache-2.0
package dev.hearth.domain.message;

import java.util.Collection;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Fills the named placeholders of a bundle text. The form <code>{count|node|nodes}</code> selects the singular for the
 * value 1 and the plural otherwise, which is the rule in both English and German.
 */
public final class PlaceholderFormatter {
    private static final Pattern PLACEHOLDER =
            Pattern.compile("\\{([a-zA-Z][a-zA-Z0-9-]*)(?:\\|([^|{}]*)\\|([^|{}]*))?}");

    private PlaceholderFormatter() {}

    /** Returns the filled text. A placeholder without a value is left as written, so that the mistake is visible. */
    public static String fill(String template, Map<String, ?> values) {
        return PLACEHOLDER
                .matcher(template)
                .replaceAll(match -> Matcher.quoteReplacement(replacement(match, values.get(match.group(1)))));
    }

    private static String replacement(MatchResult placeholder, @Nullable Object value) {
        if (value == null) {
            return placeholder.group();
        }
        String text = value instanceof Collection<?> items
                ? items.stream().map(String::valueOf).collect(Collectors.joining(", "))
                : value.toString();
        return placeholder.group(2) == null ? text : placeholder.group(text.equals("1") ? 2 : 3);
    }
}
