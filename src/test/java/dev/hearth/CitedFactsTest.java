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

/** Checks that every fact cited in a comment as "docs/facts.md, COMPONENT: FACT" exists on that page. */
class CitedFactsTest {
    private static final Pattern CITATION = Pattern.compile("docs/facts\\.md, ([\\w -]+(?:: [\\w -]+)?)");

    @Test
    void everyCitedFactIsDocumented() throws IOException {
        Set<String> documented = new TreeSet<>();
        String heading = "";
        for (String line : Files.readAllLines(Path.of("docs/facts.md"))) {
            if (line.startsWith("## ")) {
                heading = line.substring(3);
                documented.add(heading);
            } else if (line.startsWith("| **")) {
                documented.add(heading + ": " + line.substring(4, line.indexOf("**", 4)));
            }
        }
        Set<String> cited;
        try (Stream<Path> sources = Files.walk(Path.of("src/main/java"))) {
            cited = sources.filter(Files::isRegularFile)
                    .map(CitedFactsTest::readFile)
                    // A citation may be wrapped across the lines of a comment.
                    .map(text -> text.replaceAll("\\n\\s*(\\*|//) +", " "))
                    .flatMap(text -> CITATION.matcher(text).results())
                    .map((MatchResult match) -> match.group(1))
                    .collect(Collectors.toCollection(TreeSet::new));
        }
        assertTrue(cited.size() > 10, cited::toString);
        cited.removeAll(documented);
        assertEquals(Set.of(), cited);
    }

    private static String readFile(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
