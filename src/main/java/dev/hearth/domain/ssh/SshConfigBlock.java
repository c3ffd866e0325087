// SPDX-License-Identifier: Apache-2.0
package dev.hearth.domain.ssh;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * The conditions of a Host or Match block.
 *
 * @param conditions those that Hearth can evaluate
 * @param skippedLine the Match line if it has any other criterion, such as {@code exec}; otherwise empty
 * @param requestsFinalPass whether it has the criterion {@code final}, which makes ssh read the file a second time
 */
record SshConfigBlock(List<Predicate<Target>> conditions, String skippedLine, boolean requestsFinalPass) {
    /**
     * What is known about a connection when ssh reaches a block.
     *
     * @param alias the name as entered
     * @param host the name after HostName substitution
     */
    record Target(String alias, String host, String user, String localUser, String tag, boolean finalPass) {}

    /** Returns whether all conditions that Hearth can evaluate match. */
    boolean matches(Target target) {
        return conditions.stream().allMatch(condition -> condition.test(target));
    }

    static SshConfigBlock forHost(List<String> patterns) {
        return new SshConfigBlock(
                List.of(target -> matches(patterns, target.finalPass() ? target.host() : target.alias())), "", false);
    }

    static SshConfigBlock forMatch(String line, List<String> arguments) {
        List<Predicate<Target>> all = new ArrayList<>();
        String skippedLine = "";
        boolean requestsFinalPass = false;
        Iterator<String> rest = arguments.iterator();
        while (rest.hasNext()) {
            String word = rest.next().toLowerCase(Locale.ROOT);
            boolean negated = word.startsWith("!");
            String criterion = negated ? word.substring(1) : word;
            boolean hasPatterns = !List.of("all", "canonical", "final").contains(criterion) && rest.hasNext();
            List<String> patterns = hasPatterns ? List.of(rest.next().split(",")) : List.of();
            requestsFinalPass |= criterion.equals("final");
            Optional<Predicate<Target>> condition = toCondition(criterion, patterns);
            condition.map(test -> negated ? test.negate() : test).ifPresent(all::add);
            skippedLine = condition.isEmpty() ? line : skippedLine;
        }
        return new SshConfigBlock(List.copyOf(all), skippedLine, requestsFinalPass);
    }

    private static Optional<Predicate<Target>> toCondition(String criterion, List<String> patterns) {
        return switch (criterion) {
            case "all" -> Optional.of(target -> true);
            case "canonical", "final" -> Optional.of(Target::finalPass);
            case "host" -> Optional.of(target -> matches(patterns, target.host()));
            case "originalhost" -> Optional.of(target -> matches(patterns, target.alias()));
            case "user" -> Optional.of(target -> matches(patterns, target.user()));
            case "localuser" -> Optional.of(target -> matches(patterns, target.localUser()));
            case "tagged" -> Optional.of(target -> matches(patterns, target.tag()));
            default -> Optional.empty();
        };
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
        return Pattern.compile(regex.toString(), Pattern.CASE_INSENSITIVE)
                .matcher(name)
                .matches();
    }
}
