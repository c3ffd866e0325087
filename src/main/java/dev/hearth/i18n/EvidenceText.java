// SPDX-License-Identifier: Apache-2.0
package dev.hearth.i18n;

import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.ResourceBundle;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Translates the evidence and reasons that steps report. Steps, journals and reports use English, and those phrases are
 * the keys here, as in gettext: a segment that matches an entry of {@code evidence.properties} is shown in the user's
 * language with the same values. Everything else, such as names, numbers and the output of other programs, is left
 * unchanged.
 */
public final class EvidenceText {
    /** Matches the boundary between two segments. */
    private static final Pattern SEGMENT_SEPARATOR = Pattern.compile("[,;:] | (?=and \\d+ more)");

    private static final Pattern PLACEHOLDER = Pattern.compile("\\{(\\w+)}");
    private static final String DEFAULT_VALUE_PATTERN = "(?:(?![,;:] ).)+";
    private static final Map<String, String> VALUE_PATTERNS =
            Map.of("n", "\\d[\\d./]*", "all", "\\d[\\d.]*", "name", "\\S+", "thing", "\\S+(?: \\S+)?");
    /** The phrases, ordered so that those with more literal text are tried first. */
    private static final List<Phrase> PHRASES = loadPhrases();

    private EvidenceText() {}

    public static String of(String evidence, Texts texts) {
        String translated = translateSegment(evidence, texts);
        if (!translated.equals(evidence)) {
            return translated;
        }
        StringBuilder result = new StringBuilder();
        int from = 0;
        for (Matcher separator = SEGMENT_SEPARATOR.matcher(evidence); separator.find(); from = separator.end()) {
            result.append(translateSegment(evidence.substring(from, separator.start()), texts))
                    .append(separator.group());
        }
        return result.append(translateSegment(evidence.substring(from), texts)).toString();
    }

    private static String translateSegment(String text, Texts texts) {
        return PHRASES.stream()
                .filter(phrase -> text.contains(phrase.longestLiteral()))
                .flatMap(
                        phrase -> phrase.pattern().matcher(text).results().map(match -> phrase.translate(texts, match)))
                .findFirst()
                .orElse(text);
    }

    private static List<Phrase> loadPhrases() {
        ResourceBundle english = ResourceBundle.getBundle("dev.hearth.texts.evidence", Locale.ROOT);
        return english.keySet().stream()
                .map(key -> Phrase.of(key, english.getString(key)))
                .sorted(Comparator.comparingInt((Phrase phrase) -> -phrase.literalLength())
                        .thenComparing(Phrase::key))
                .toList();
    }

    /**
     * A translatable phrase.
     *
     * @param literalLength the number of literal characters
     * @param longestLiteral the longest literal part, which is searched for first as a fast filter
     */
    private record Phrase(
            String key, Pattern pattern, List<String> placeholders, int literalLength, String longestLiteral) {
        static Phrase of(String key, String text) {
            List<String> placeholders = PLACEHOLDER
                    .matcher(text)
                    .results()
                    .map(placeholder -> placeholder.group(1))
                    .toList();
            List<String> literals = List.of(PLACEHOLDER.split(text));
            StringBuilder pattern = new StringBuilder("^");
            for (int i = 0; i < literals.size() || i < placeholders.size(); i++) {
                pattern.append(i < literals.size() ? Pattern.quote(literals.get(i)) : "");
                pattern.append(
                        i < placeholders.size()
                                ? "(" + VALUE_PATTERNS.getOrDefault(placeholders.get(i), DEFAULT_VALUE_PATTERN) + ")"
                                : "");
            }
            return new Phrase(
                    key,
                    Pattern.compile(pattern + "$"),
                    placeholders,
                    String.join("", literals).length(),
                    literals.stream()
                            .max(Comparator.comparingInt(String::length))
                            .orElse(""));
        }

        String translate(Texts texts, MatchResult match) {
            Map<String, String> values = new TreeMap<>();
            for (int i = 0; i < placeholders.size(); i++) {
                values.put(placeholders.get(i), match.group(i + 1));
            }
            return texts.get(key, values);
        }
    }
}
