// SPDX-License-Identifier: Apache-2.0
package dev.hearth.text;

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
 * What a step says as evidence or reason, for people. Steps, journals and reports have it in English; those words are
 * the keys here, as in gettext: a part that reads like an entry of {@code evidence.properties} is shown as the reader's
 * language has it, with the same values. Everything else stays as it is: names, numbers, and what other programs said.
 */
public final class EvidenceText {
    /** Where one part of it ends and another begins. */
    private static final Pattern END = Pattern.compile("[,;:] | (?=and \\d+ more)");

    private static final Pattern PLACE = Pattern.compile("\\{(\\w+)}");
    private static final String WORDS = "(?:(?![,;:] ).)+";
    private static final Map<String, String> VALUES =
            Map.of("n", "\\d[\\d./]*", "all", "\\d[\\d.]*", "name", "\\S+", "thing", "\\S+(?: \\S+)?");
    /** The more of its words are given, the sooner a phrase is tried. */
    private static final List<Phrase> PHRASES = phrases();

    private EvidenceText() {}

    public static String of(String evidence, Texts texts) {
        String whole = part(evidence, texts);
        if (!whole.equals(evidence)) {
            return whole;
        }
        StringBuilder all = new StringBuilder();
        int from = 0;
        for (Matcher end = END.matcher(evidence); end.find(); from = end.end()) {
            all.append(part(evidence.substring(from, end.start()), texts)).append(end.group());
        }
        return all.append(part(evidence.substring(from), texts)).toString();
    }

    private static String part(String words, Texts texts) {
        return PHRASES.stream()
                .filter(phrase -> words.contains(phrase.mark()))
                .flatMap(phrase -> phrase.pattern().matcher(words).results().map(found -> phrase.in(texts, found)))
                .findFirst()
                .orElse(words);
    }

    private static List<Phrase> phrases() {
        ResourceBundle english = ResourceBundle.getBundle("dev.hearth.texts.evidence", Locale.ROOT);
        return english.keySet().stream()
                .map(key -> Phrase.of(key, english.getString(key)))
                .sorted(Comparator.comparingInt((Phrase phrase) -> -phrase.given())
                        .thenComparing(Phrase::key))
                .toList();
    }

    /**
     * @param given how many letters are the same each time
     * @param mark the longest words of them, which are looked for first: that is quick
     */
    private record Phrase(String key, Pattern pattern, List<String> places, int given, String mark) {
        static Phrase of(String key, String words) {
            List<String> places =
                    PLACE.matcher(words).results().map(place -> place.group(1)).toList();
            List<String> given = List.of(PLACE.split(words));
            StringBuilder pattern = new StringBuilder("^");
            for (int i = 0; i < given.size() || i < places.size(); i++) {
                pattern.append(i < given.size() ? Pattern.quote(given.get(i)) : "");
                pattern.append(i < places.size() ? "(" + VALUES.getOrDefault(places.get(i), WORDS) + ")" : "");
            }
            return new Phrase(
                    key,
                    Pattern.compile(pattern + "$"),
                    places,
                    String.join("", given).length(),
                    given.stream().max(Comparator.comparingInt(String::length)).orElse(""));
        }

        String in(Texts texts, MatchResult found) {
            Map<String, String> values = new TreeMap<>();
            for (int i = 0; i < places.size(); i++) {
                values.put(places.get(i), found.group(i + 1));
            }
            return texts.get(key, values);
        }
    }
}
