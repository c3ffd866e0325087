// SPDX-License-Identifier: Apache-2.0
package dev.hearth.domain.ssh;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** The conditions of a Host or Match block. The block applies if all of them match. */
record SshConfigBlock(List<Condition> conditions) {
    /** A single condition of a block. */
    interface Condition {
        /**
         * Returns whether the condition matches.
         *
         * @param alias the name as entered
         * @param host the name after HostName substitution
         */
        boolean appliesTo(String alias, String host);
    }

    boolean appliesTo(String alias, String host) {
        return conditions.stream().allMatch(condition -> condition.appliesTo(alias, host));
    }

    static SshConfigBlock forHost(List<String> patterns) {
        return new SshConfigBlock(List.of((alias, host) -> matches(patterns, alias)));
    }

    /**
     * Returns whether Hearth can evaluate all criteria of a Match line. It cannot evaluate {@code exec}, {@code user}
     * and {@code canonical} without running ssh.
     */
    static boolean canEvaluate(List<String> arguments) {
        return IntStream.range(0, arguments.size())
                .filter(index -> index % 2 == 0)
                .mapToObj(arguments::get)
                .map(word -> word.toLowerCase(Locale.ROOT).replaceFirst("^!", ""))
                .allMatch(List.of("all", "host", "originalhost")::contains);
    }

    /** Parses a Match line. Criteria that cannot be evaluated never match. */
    static SshConfigBlock forMatch(List<String> arguments) {
        List<Condition> all = new ArrayList<>();
        Iterator<String> rest = arguments.iterator();
        while (rest.hasNext()) {
            String word = rest.next().toLowerCase(Locale.ROOT);
            boolean negated = word.startsWith("!");
            String criterion = negated ? word.substring(1) : word;
            if (criterion.equals("all")) {
                continue;
            }
            List<String> patterns = rest.hasNext() ? List.of(rest.next().split(",")) : List.of();
            all.add(
                    switch (criterion) {
                        case "host" -> (alias, host) -> negated != matches(patterns, host);
                        case "originalhost" -> (alias, host) -> negated != matches(patterns, alias);
                        default -> (alias, host) -> false;
                    });
        }
        return new SshConfigBlock(List.copyOf(all));
    }

    /** Returns whether the pattern names a single host, without wildcards or negation. */
    static boolean isLiteral(String pattern) {
        return pattern.chars().noneMatch(character -> character == '*' || character == '?' || character == '!');
    }

    /**
     * Matches a pattern list as described under PATTERNS in ssh_config(5): a matching negated pattern overrides all
     * others.
     */
    private static boolean matches(List<String> patterns, String name) {
        boolean excluded = patterns.stream()
                .anyMatch(pattern -> pattern.startsWith("!") && matchesGlob(pattern.substring(1), name));
        return !excluded
                && patterns.stream().anyMatch(pattern -> !pattern.startsWith("!") && matchesGlob(pattern, name));
    }

    private static boolean matchesGlob(String pattern, String name) {
        StringBuilder regex = new StringBuilder();
        pattern.chars()
                .forEach(character -> regex.append(
                        switch (character) {
                            case '*' -> ".*";
                            case '?' -> ".";
                            default -> Pattern.quote(Character.toString(character));
                        }));
        return name.matches(regex.toString());
    }
}
