// SPDX-License-Identifier: Apache-2.0
package dev.hearth.domain.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearth.domain.PropertyTests;
import dev.hearth.domain.network.AddressPlanner;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.domain.problem.Severity;
import dev.hearth.i18n.ProblemText;
import dev.hearth.i18n.Texts;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Properties that hold for every draft, whatever was entered. */
class DraftValidationPropertyTest {
    private static final List<String> PATHS = List.of(
            "name",
            "network.subnet",
            "network.gateway",
            "network.dns",
            "network.dhcp",
            "network.vip",
            "network.pool",
            "network.traefik",
            "network.api-name",
            "ssh.user",
            "ssh.port",
            "ssh.login",
            "ssh.key",
            "ssh.sudo",
            "ssh.jump",
            "nodes[0].name",
            "nodes[1].name",
            "nodes[1].host",
            "nodes[1].address",
            "nodes[1].role",
            "nodes[1].interface",
            "nodes[2].host",
            "nodes[2].ssh.port",
            "nodes[2].ssh.login",
            "nodes[2].ssh.jump",
            "advanced.mirror",
            "advanced.releases",
            "advanced.order");
    private static final List<String> TEXTS = List.of(
            "",
            " ",
            "x",
            "node1",
            "NODE1",
            "none",
            "agent",
            "192.168.5.1",
            "192.168.5.12",
            "192.168.5.200",
            "192.168.5.205",
            "192.168.5.0/24",
            "192.168.5.9/24",
            "10.42.0.0/16",
            "192.168.5.190-210",
            "192.168.5.201",
            "192.168.6.1",
            "8.8.8.0/24",
            "65536",
            "2222",
            "https://nas",
            "a@b:1",
            "é",
            "{found}",
            "@owner.vip",
            "$1\\",
            "\u0000\t\n",
            "9".repeat(300));

    @Test
    void validatesAnyDraftAndYieldsSpecUnlessBlocked() {
        Texts english = Texts.forLocale(Locale.ENGLISH);
        int[] specs = {0};
        Set<ProblemCode> seen = EnumSet.noneOf(ProblemCode.class);
        Set<Problem> rendered = new HashSet<>();
        PropertyTests.forAll(1_000, random -> {
            ClusterDraft draft = randomlyEditedDraft(random);
            ValidationResult result = ClusterDraftValidator.validate(draft);
            assertEquals(result.spec() == null, result.problems().stream().anyMatch(Problem::isBlocking));
            assertEquals(result, ClusterDraftValidator.validate(draft));
            assertEquals(result.problems().size(), Set.copyOf(result.problems()).size());
            specs[0] += result.spec() == null ? 0 : 1;
            for (Problem problem : result.problems()) {
                assertNotNull(problem.field());
                seen.add(problem.code());
                if (rendered.add(problem)) {
                    assertPlaceholdersFilled(problem, english);
                }
            }
        });
        assertTrue(specs[0] > 100 && specs[0] < 900, () -> specs[0] + " drafts are valid");
        assertTrue(seen.size() >= 8, () -> "too few distinct problem codes: " + seen);
    }

    @Test
    void suggestedAddressesCauseNoConflict() {
        PropertyTests.forAll(300, random -> {
            ClusterDraft draft = DraftFixtures.validDraft();
            for (int i = 0; i < 3; i++) {
                draft = DraftFixtures.withField(
                        draft, "nodes[" + i + "].host", "192.168.5." + (2 + 30 * i + random.nextInt(30)));
            }
            ClusterDraft withoutSuggestion = DraftFixtures.withField(
                    draft,
                    "network.dhcp",
                    "192.168.5." + (100 + random.nextInt(20)) + "-" + (120 + random.nextInt(80)));
            AddressPlanner.suggest(
                            ClusterDraftValidator.parseLan(withoutSuggestion).orElseThrow(), 20)
                    .ifPresent(plan -> {
                        ClusterDraft withSuggestion = DraftFixtures.withField(
                                DraftFixtures.withField(
                                        withoutSuggestion,
                                        "network.vip",
                                        plan.vip().toString()),
                                "network.pool",
                                String.valueOf(plan.pool()));
                        assertEquals(
                                List.of(),
                                ClusterDraftValidator.validate(withSuggestion).problems());
                        assertEquals(
                                plan,
                                ClusterDraftValidator.validate(withSuggestion)
                                        .spec()
                                        .addresses());
                    });
        });
    }

    @Test
    void acceptsAnyPositiveServerCount() {
        PropertyTests.forAll(200, random -> {
            ValidationResult result = ClusterDraftValidator.validate(DraftFixtures.withServers(1 + random.nextInt(9)));
            assertNotNull(result.spec());
            assertFalse(result.problems().stream().anyMatch(problem -> problem.severity() == Severity.BLOCKING));
        });
    }

    /** Asserts that every placeholder is filled, unless the input itself looks like a placeholder. */
    private static void assertPlaceholdersFilled(Problem problem, Texts texts) {
        ProblemText text = ProblemText.of(problem, texts);
        boolean inputLooksLikePlaceholder = problem.args().values().stream()
                .anyMatch(value -> value.contains("{found}") || value.contains(":@owner.vip"));
        for (String sentence : List.of(text.title(), text.found(), text.required(), text.why(), text.fix())) {
            assertTrue(inputLooksLikePlaceholder || !sentence.matches("(?s).*(\\{[a-z]+}|@[a-z]+\\.).*"), sentence);
        }
    }

    private static ClusterDraft randomlyEditedDraft(Random random) {
        ClusterDraft draft = DraftFixtures.validDraft();
        for (int i = random.nextInt(4); i > 0; i--) {
            draft = DraftFixtures.withField(
                    draft, PATHS.get(random.nextInt(PATHS.size())), TEXTS.get(random.nextInt(TEXTS.size())));
        }
        return draft;
    }
}
