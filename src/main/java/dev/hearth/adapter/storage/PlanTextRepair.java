// SPDX-License-Identifier: Apache-2.0
package dev.hearth.adapter.storage;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Turns the text of a plan file into valid YAML where an editor or the clipboard has left a form that YAML does not
 * allow but that has only one meaning. Line numbers do not change.
 */
final class PlanTextRepair {
    /** Matches a no-break space anywhere but between two words, where it may be part of a file name. */
    private static final Pattern NO_BREAK_SPACE = Pattern.compile("(?<![\\p{L}\\p{N}])\u00A0|\u00A0(?![\\p{L}\\p{N}])");

    private static final Pattern INDENT = Pattern.compile("(?m)^[\\h\\p{Cf}]++");
    private static final Pattern TYPOGRAPHIC_BULLET = Pattern.compile("(?m)^(\\h*+)[–—•](?=\\h)");
    /** Matches a double-quoted Windows path whose backslashes are not doubled, which YAML would read as escapes. */
    private static final Pattern WINDOWS_PATH =
            Pattern.compile("(\\b(?:key|file|restore|releases|mirror|place|ca):\\h++)"
                    + "\"((?:[A-Za-z]:|~|\\.{1,2}|%\\w+%|\\\\\\\\[\\w.-]+)\\\\(?!\\\\)[^\"\\n]*+)\"");

    private static final List<Integer> TAB_WIDTHS = List.of(2, 4, 8);

    private PlanTextRepair() {}

    /**
     * Returns the repaired text with LF line endings.
     *
     * @throws YamlReadException if the text is not a valid YAML mapping even after repair
     */
    static String repair(String original) throws YamlReadException {
        String text = NO_BREAK_SPACE.matcher(original.replace("\r\n", "\n")).replaceAll(" ");
        text = INDENT.matcher(text)
                .replaceAll(indent -> indent.group().replaceAll("\\p{Cf}", "").replaceAll("\\p{Zs}", " "));
        text = TYPOGRAPHIC_BULLET.matcher(text).replaceAll("$1-");
        text = WINDOWS_PATH
                .matcher(text)
                .replaceAll(path -> Matcher.quoteReplacement(
                        path.group(1) + "'" + path.group(2).replace("'", "''") + "'"));
        try {
            YamlTree.parse(text);
            return text;
        } catch (YamlReadException e) {
            if (!text.contains("\t")) {
                throw e;
            }
            return replaceTabs(text, e);
        }
    }

    /** Replaces tabs with spaces, provided that all common tab widths that give valid YAML give the same values. */
    private static String replaceTabs(String text, YamlReadException error) throws YamlReadException {
        Map<String, String> textByValues = new HashMap<>();
        for (int width : TAB_WIDTHS) {
            String expanded =
                    text.lines().map(line -> expandTabs(line, width) + "\n").collect(Collectors.joining());
            try {
                textByValues.putIfAbsent(YamlTree.toYaml(YamlTree.parse(expanded)), expanded);
            } catch (YamlReadException e) {
                // The file was written with another tab width.
            }
        }
        if (textByValues.size() != 1) {
            throw error;
        }
        return textByValues.values().iterator().next();
    }

    private static String expandTabs(String line, int width) {
        StringBuilder expanded = new StringBuilder();
        for (int i = 0; i < line.length(); i++) {
            if (line.charAt(i) == '\t') {
                expanded.repeat(' ', width - expanded.length() % width);
            } else {
                expanded.append(line.charAt(i));
            }
        }
        return expanded.toString();
    }
}
