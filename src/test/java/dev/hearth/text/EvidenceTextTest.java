// SPDX-License-Identifier: Apache-2.0
package dev.hearth.text;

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
    private static final Texts GERMAN = Texts.in(Locale.GERMAN);
    /** Where steps are, and what they ask for words. */
    private static final Pattern SOURCES =
            Pattern.compile("dev/hearth/(recipe|node|port|sealing|engine/plan|domain/cluster)/.*\\.java");
    /** Where a step's words go: a method or a record, and its parameter. */
    private static final List<List<String>> SAID = List.of(
            List.of("Probe", "satisfied", "evidence"),
            List.of("Satisfied", "<init>", "evidence"),
            List.of("Probe", "needed", "why"),
            List.of("Needed", "<init>", "why"),
            List.of("Drifted", "<init>", "why"),
            List.of("Hindered", "<init>", "why"),
            List.of("StepContext", "progress", "note"),
            List.of("StepContext", "log", "line"),
            List.of("Patience", "<init>", "polls"),
            List.of("Patience", "upTo", "polls"),
            List.of("Patience", "none", "polls"),
            List.of("Change", "<init>", "subject"));
    /** No part of a path, an address, an identifier or a setting. */
    private static final Pattern WORD = Pattern.compile("(?<![^\\s(])[a-z]{2,}(?![^\\s,;:)])(?!://)");

    private static final Pattern COMMAND = Pattern.compile(
            "(?<![^\\s])(cat|cp|env|firewall-cmd|ip|k3s (ctr|server)|perl|sh|sha256sum|ssh|systemctl|timedatectl|ufw)\\b[^,]*|.*--.*");
    /** A value that may be empty was put together with words that never come with an empty one. */
    private static final Pattern EMPTY = Pattern.compile("^ |  | $| ,|@ ");
    /** The field's own, and what German has too. */
    private static final Set<String> TERMS = Set.of(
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
    void saysInGermanWhatAStepFoundWithTheSameValues() {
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
                    assertEquals(english, EvidenceText.of(english, Texts.in(Locale.ENGLISH)));
                });
    }

    /**
     * What a step says is found in the sources: a new phrase fails here until evidence.properties has it, or a term of
     * the field is added above.
     */
    @Test
    void nothingThatAStepCanSayKeepsAnEnglishWordInGerman() throws Exception {
        Phrases phrases = Phrases.in(sources());
        Set<String> said = new TreeSet<>();
        for (List<String> to : SAID) {
            Set<String> some = phrases.givenTo(to.get(0), to.get(1), to.get(2));
            assertFalse(some.isEmpty(), "nobody says anything to " + to);
            said.addAll(some);
        }
        List<String> english = new ArrayList<>();
        for (String phrase : said) {
            String words = COMMAND.matcher(phrase.replace(Phrases.VALUE, "7")).replaceAll("7");
            Set<String> kept = words(EvidenceText.of(words, GERMAN));
            kept.retainAll(words(words));
            kept.removeAll(TERMS);
            if (!kept.isEmpty() && !EMPTY.matcher(words).find()) {
                english.add(kept + " in " + phrase);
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

    private static Set<String> words(String text) {
        return WORD.matcher(text).results().map(MatchResult::group).collect(Collectors.toCollection(TreeSet::new));
    }
}
