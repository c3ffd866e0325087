// SPDX-License-Identifier: Apache-2.0
package dev.hearth.domain.message;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.i18n.ProblemText;
import dev.hearth.i18n.Texts;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.ResourceBundle;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LocalizableMessageTest {
    private static final Texts GERMAN = Texts.forLocale(Locale.GERMAN);
    private static final Pattern PLACEHOLDER = Pattern.compile("\\{([^}|]*)");

    @ParameterizedTest
    @ValueSource(strings = {"", "de"})
    void bundleKeysAndPlaceholdersMatchMessageKeyEnum(String language) {
        ResourceBundle bundle = ResourceBundle.getBundle("dev.hearth.texts.evidence", Locale.of(language));
        assertEquals(language, bundle.getLocale().getLanguage());
        assertEquals(
                Stream.of(MessageKey.values()).map(MessageKey::bundleKey).collect(Collectors.toSet()), bundle.keySet());
        for (MessageKey key : MessageKey.values()) {
            Set<String> placeholders = PLACEHOLDER
                    .matcher(bundle.getString(key.bundleKey()))
                    .results()
                    .map(match -> match.group(1))
                    .collect(Collectors.toSet());
            assertEquals(Set.copyOf(key.parameters()), placeholders, key.name());
        }
    }

    @Test
    void translatesNestedMessagesButNotVerbatimText() {
        LocalizableMessage message = LocalizableMessage.list(
                "pod not found", MessageKey.RENEWAL_OVERDUE.of(MessageKey.NOT_FOUND.of("{name}")));

        assertEquals("pod not found, renewal overdue: {name} not found", message.english());
        assertEquals("pod not found, Erneuerung überfällig: {name} nicht gefunden", GERMAN.get(message));
    }

    @Test
    void selectsSingularAndPlural() {
        assertEquals("1 node Ready", MessageKey.NODES_READY.of(1).english());
        assertEquals("3 nodes Ready", MessageKey.NODES_READY.of(3).english());
    }

    @Test
    void joinsCollectionsAndSkipsEmptyParts() {
        assertEquals(
                LocalizableMessage.verbatim("a, b, c"),
                LocalizableMessage.list(
                        List.of("a", "b"), Optional.empty(), LocalizableMessage.EMPTY, Optional.of("c")));
        assertEquals(LocalizableMessage.EMPTY, LocalizableMessage.list());
    }

    @Test
    void abbreviatesAfterFiveItems() {
        assertEquals(
                "1, 2, 3, 4, 5",
                LocalizableMessage.abbreviate(List.of(1, 2, 3, 4, 5)).english());
        assertEquals(
                "1, 2, 3, 4, 5 and 2 more",
                LocalizableMessage.abbreviate(List.of(1, 2, 3, 4, 5, 6, 7)).english());
    }

    @Test
    void rejectsWrongNumberOfArguments() {
        assertThrows(IllegalArgumentException.class, () -> MessageKey.NOT_FOUND.of("a", "b"));
    }

    @Test
    void removesOnlyAnExactLeadingSubject() {
        LocalizableMessage status = LocalizableMessage.list(
                LocalizableMessage.words("Deployment a/b", MessageKey.PODS_READY.of(0, 1)), "ErrImagePull");

        assertEquals(
                "0/1 ready, ErrImagePull",
                status.withoutSubject(LocalizableMessage.verbatim("Deployment a/b"))
                        .english());
        assertEquals(status, status.withoutSubject(LocalizableMessage.verbatim("Deployment a/")));
    }

    @Test
    void problemTranslatesMessageArgumentsAndKeepsEnglishForReports() {
        Problem problem = Problem.blocking(ProblemCode.STEP_TIMEOUT, Map.of("limit", "5 s", "polled", "x"))
                .withArg("answer", MessageKey.NO_RESPONSE.of());

        assertEquals("no response", problem.args().get("answer"));
        String found = ProblemText.of(problem.withDetail("raw"), GERMAN).found();
        assertTrue(found.contains("keine Antwort"), found);
    }
}
