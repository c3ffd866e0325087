// SPDX-License-Identifier: Apache-2.0
package dev.hearth.i18n;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class EvidenceTextTest {
    private static final Texts GERMAN = Texts.forLocale(Locale.GERMAN);
    /** Matches the sources of the steps and of the code that supplies their evidence. */
    private static final Pattern SOURCES = Pattern.compile(
            "dev/hearth/(provision|node|port|support|domain/kubernetes|sealing|engine/plan|domain/cluster)/.*\\.java");
    /** The places that receive evidence, each given as type, method or constructor, and parameter. */
    private static final List<List<String>> EVIDENCE_SINKS = List.of(
            List.of("ProbeResult", "satisfied", "evidence"),
            List.of("Satisfied", "<init>", "evidence"),
            List.of("ProbeResult", "needed", "reason"),
            List.of("Needed", "<init>", "reason"),
            List.of("Drifted", "<init>", "reason"),
            List.of("Stalled", "<init>", "reason"),
            List.of("StepContext", "reportProgress", "note"),
            List.of("StepContext", "log", "line"),
            List.of("RetryPolicy", "<init>", "pollTarget"),
            List.of("RetryPolicy", "pollUntil", "pollTarget"),
            List.of("RetryPolicy", "immediate", "pollTarget"),
            List.of("PlannedChange", "<init>", "subject"));
    /** Matches a word that is not part of a path, address, identifier or setting. */
    private static final Pattern WORD = Pattern.compile("(?<![^\\s(])[a-z]{2,}(?![^\\s,;:)])(?!://)");

    private static final Pattern COMMAND = Pattern.compile(
            "(?<![^\\s])(cat|cp|env|firewall-cmd|ip|k3s (ctr|server)|perl|sh|sha256sum|ssh|systemctl|timedatectl|ufw)\\b[^,]*|.*--.*");
    /**
     * Matches phrases in which an optional value is empty although the surrounding words never occur with an empty
     * value.
     */
    private static final Pattern EMPTY_VALUE_ARTIFACT = Pattern.compile("^ |  | $| ,|@ ");
    /** Technical terms, and words that are the same in German. */
    private static final Set<String> UNTRANSLATED_TERMS = Set.of(
            "desktop",
            "dev",
            "etcd",
            "firewalld",
            "http",
            "https",
            "in",
            "main",
            "memory",
            "pong",
            "readyz",
            "schedulable",
            "svclb",
            "unschedulable");

    @Test
    void translatesEvidenceToGermanKeepingValues() {
        Map.of(
                        "3 left behind",
                        "3 zurückgeblieben",
                        "Node node2 absent",
                        "Node node2 fehlt",
                        "12 of 14 absent",
                        "12 von 14 fehlen",
                        "k3s inactive (dead) restarts=2, Node node2 absent",
                        "k3s inactive (dead) restarts=2, Node node2 fehlt",
                        "3 Ready, 3 voters, VIP 192.168.5.200 on node1; away as before: node2, node3",
                        "3 Ready, 3 stimmen ab, VIP 192.168.5.200 auf node1; weg wie vorher: node2, node3",
                        "Secret argocd/a, Secret argocd/b and 4 more",
                        "Secret argocd/a, Secret argocd/b und 4 weitere",
                        "files, interfaces, addresses, chains, mounts: none of k3s",
                        "Dateien, Schnittstellen, Adressen, Ketten, Mounts: keine von k3s",
                        "Ready=True EtcdIsVoter=True",
                        "Ready=True EtcdIsVoter=True",
                        "0/3 nodes are available: pod has unbound immediate PersistentVolumeClaims",
                        "0/3 nodes are available: pod has unbound immediate PersistentVolumeClaims")
                .forEach((english, german) -> {
                    assertEquals(german, EvidenceText.of(english, GERMAN));
                    assertEquals(english, EvidenceText.of(english, Texts.forLocale(Locale.ENGLISH)));
                });
    }

    /**
     * Extracts the phrases from the sources. A new phrase fails this test until it is added to evidence.properties or,
     * if it is a technical term, to the list above.
     */
    @Test
    void everyStepPhraseHasGermanTranslation() throws Exception {
        StringFlowAnalyzer analyzer = StringFlowAnalyzer.analyze(sources());
        Set<String> allPhrases = new TreeSet<>();
        for (List<String> sink : EVIDENCE_SINKS) {
            Set<String> sinkPhrases = analyzer.valuesPassedTo(sink.get(0), sink.get(1), sink.get(2));
            assertFalse(sinkPhrases.isEmpty(), "nobody says anything to " + sink);
            allPhrases.addAll(sinkPhrases);
        }
        List<String> english = new ArrayList<>();
        for (String phrase : allPhrases) {
            String text = COMMAND.matcher(phrase.replace(StringFlowAnalyzer.VALUE, "7"))
                    .replaceAll("7");
            Set<String> untranslated = englishWords(EvidenceText.of(text, GERMAN));
            untranslated.retainAll(englishWords(text));
            untranslated.removeAll(UNTRANSLATED_TERMS);
            if (!untranslated.isEmpty() && !EMPTY_VALUE_ARTIFACT.matcher(text).find()) {
                english.add(untranslated + " in " + phrase);
            }
        }
        assertEquals("", String.join("\n", english));
    }

    private static List<Path> sources() throws IOException {
        try (Stream<Path> all = Files.walk(Path.of("src/main/java"))) {
            return all.filter(file -> SOURCES.matcher(file.toString()).find())
                    .sorted()
                    .toList();
        }
    }

    private static Set<String> englishWords(String text) {
        return WORD.matcher(text).results().map(MatchResult::group).collect(Collectors.toCollection(TreeSet::new));
    }
}
