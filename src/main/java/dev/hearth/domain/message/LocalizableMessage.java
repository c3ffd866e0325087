// SPDX-License-Identifier: Apache-2.0
package dev.hearth.domain.message;

import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.ResourceBundle;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A short text that a step reports, kept as keys and arguments so that it can be shown in any language. Messages are
 * for display and their wording may change, so code that needs data reads a {@link StepFact} instead. A message never
 * contains secrets.
 */
@SuppressWarnings("ClassInitializationDeadlock") // Verbatim is only ever instantiated from this interface
public sealed interface LocalizableMessage {
    LocalizableMessage EMPTY = new Verbatim("");

    /** Text that is never translated: a name, a number, a command or the output of another program. */
    record Verbatim(String text) implements LocalizableMessage {
        @Override
        public String toString() {
            return text;
        }
    }

    /** A text from the bundles, with one argument for each of the key's parameters. */
    record Keyed(MessageKey key, List<LocalizableMessage> arguments) implements LocalizableMessage {
        public Keyed {
            arguments = List.copyOf(arguments);
            if (arguments.size() != key.parameters().size()) {
                throw new IllegalArgumentException(key + " takes " + key.parameters() + " but got " + arguments);
            }
        }

        @Override
        public String toString() {
            return english();
        }
    }

    /** Several messages with a separator between them. */
    record Joined(String separator, List<LocalizableMessage> parts) implements LocalizableMessage {
        public Joined {
            parts = List.copyOf(parts);
        }

        @Override
        public String toString() {
            return english();
        }
    }

    /** Returns the value's string form as an untranslated message. */
    static LocalizableMessage verbatim(Object value) {
        return new Verbatim(value.toString());
    }

    /**
     * Joins parts, leaving out empty ones. A collection or an {@link Optional} contributes its elements, and anything
     * else that is not a message is taken verbatim.
     */
    static LocalizableMessage join(String separator, Object... parts) {
        List<LocalizableMessage> messages = Stream.of(parts)
                .flatMap(LocalizableMessage::flatten)
                .filter(part -> !part.isEmpty())
                .toList();
        if (messages.size() == 1) {
            return messages.getFirst();
        }
        return messages.stream().allMatch(Verbatim.class::isInstance)
                ? new Verbatim(
                        messages.stream().map(LocalizableMessage::english).collect(Collectors.joining(separator)))
                : new Joined(separator, messages);
    }

    /** {@linkplain #join Joins} parts with spaces. */
    static LocalizableMessage words(Object... parts) {
        return join(" ", parts);
    }

    /** {@linkplain #join Joins} parts with commas. */
    static LocalizableMessage list(Object... parts) {
        return join(", ", parts);
    }

    /** {@linkplain #join Joins} parts with semicolons. */
    static LocalizableMessage clauses(Object... parts) {
        return join("; ", parts);
    }

    /** Lists the first five items and counts the rest. */
    static LocalizableMessage abbreviate(List<?> items) {
        int limit = 5;
        return items.size() <= limit
                ? list(items)
                : MessageKey.AND_MORE.of(items.subList(0, limit), items.size() - limit);
    }

    private static Stream<LocalizableMessage> flatten(Object part) {
        return switch (part) {
            case LocalizableMessage message -> Stream.of(message);
            case Collection<?> items -> items.stream().flatMap(LocalizableMessage::flatten);
            case Optional<?> optional -> optional.stream().flatMap(LocalizableMessage::flatten);
            default -> Stream.of(verbatim(part));
        };
    }

    default boolean isEmpty() {
        return this instanceof Verbatim(String text) && text.isBlank();
    }

    /** @param templates returns the text of a bundle key, with its placeholders unfilled */
    default String render(UnaryOperator<String> templates) {
        return switch (this) {
            case Verbatim(String text) -> text;
            case Joined(String separator, List<LocalizableMessage> parts) ->
                parts.stream().map(part -> part.render(templates)).collect(Collectors.joining(separator));
            case Keyed(MessageKey key, List<LocalizableMessage> arguments) -> {
                Map<String, String> values = new HashMap<>();
                for (int i = 0; i < arguments.size(); i++) {
                    values.put(key.parameters().get(i), arguments.get(i).render(templates));
                }
                yield PlaceholderFormatter.fill(templates.apply(key.bundleKey()), values);
            }
        };
    }

    /** Renders the message in English, the language of journals, JSON output and reports. */
    default String english() {
        return render(key -> ResourceBundle.getBundle("dev.hearth.texts.evidence", Locale.ROOT)
                .getString(key));
    }

    /**
     * Returns the message without its first word or words if they are exactly the given subject, such as a node name.
     * Otherwise the message is returned unchanged.
     */
    default LocalizableMessage withoutSubject(LocalizableMessage subject) {
        if (this instanceof Verbatim(String text) && subject instanceof Verbatim(String name)) {
            return text.startsWith(name + " ") ? new Verbatim(text.substring(name.length() + 1)) : this;
        }
        if (this instanceof Joined(String separator, List<LocalizableMessage> parts) && !parts.isEmpty()) {
            LocalizableMessage first = separator.equals(" ") && parts.getFirst().equals(subject)
                    ? EMPTY
                    : parts.getFirst().withoutSubject(subject);
            return join(separator, first, parts.subList(1, parts.size()));
        }
        return this;
    }
}
