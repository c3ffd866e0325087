// SPDX-License-Identifier: Apache-2.0
package dev.hearth;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Comments say "docs/facts.md, COMPONENT: FACT"; that page has it. */
class CitedFactsTest {
    private static final Pattern CITED = Pattern.compile("docs/facts\\.md, ([\\w -]+(?:: [\\w -]+)?)");

    @Test
    void everyFactThatACommentCitesIsThere() throws IOException {
        Set<String> there = new TreeSet<>();
        String heading = "";
        for (String line : Files.readAllLines(Path.of("docs/facts.md"))) {
            if (line.startsWith("## ")) {
                heading = line.substring(3);
                there.add(heading);
            } else if (line.startsWith("| **")) {
                there.add(heading + ": " + line.substring(4, line.indexOf("**", 4)));
            }
        }
        Set<String> cited;
        try (Stream<Path> sources = Files.walk(Path.of("src/main/java"))) {
            cited = sources.filter(Files::isRegularFile)
                    .map(CitedFactsTest::text)
                    .flatMap(text -> CITED.matcher(text).results())
                    .map((MatchResult found) -> found.group(1))
                    .collect(Collectors.toCollection(TreeSet::new));
        }
        assertTrue(cited.size() > 10, cited::toString);
        cited.removeAll(there);
        assertEquals(Set.of(), cited);
    }

    private static String text(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
