// SPDX-License-Identifier: Apache-2.0
package dev.hearth.support;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class ShellQuotingTest {
    @Test
    void escapesQuotesAndBackslashesOutsideSingleQuotes() {
        assertEquals("'it'\\''s' 'a'\\\\'b' ''", ShellQuoting.quote(List.of("it's", "a\\b", "")));
    }

    @Test
    void shellRoundTripsSpecialCharacters() throws Exception {
        List<String> arguments = List.of(
                "plain",
                "",
                " ",
                "-n",
                "--",
                "two words",
                "it's",
                "'",
                "''",
                "\"",
                "a\\b",
                "\\",
                "\\'",
                "$HOME",
                "`id`",
                "$(id)",
                "!",
                "*",
                "~",
                "#x",
                "a;b",
                "a&b",
                "a|b",
                "<",
                ">",
                "\n",
                "line\nline\n",
                "\t",
                "ä€😀",
                "%s",
                "{a,b}",
                "x=y",
                "\r");
        assertEquals(arguments, parseWithShell(arguments));
        assertEquals(arguments, parseWithShell("printf '%s\\0' " + ShellQuoting.quoteIfNeeded(arguments.toArray())));
    }

    @Test
    void leavesSafeArgumentsUnquoted() {
        assertEquals(
                "node1 /etc/rancher/k3s/config.yaml 0600 a=b",
                ShellQuoting.quoteIfNeeded("node1", "/etc/rancher/k3s/config.yaml", "0600", "a=b"));
        assertEquals("'~' '' 'two words' 'it'\\''s'", ShellQuoting.quoteIfNeeded("~", "", "two words", "it's"));
    }

    @Test
    void shellRoundTripsRandomArguments() throws Exception {
        Random random = new Random(4711);
        List<String> arguments = new ArrayList<>();
        for (int i = 0; i < 500; i++) {
            StringBuilder argument = new StringBuilder();
            for (int length = random.nextInt(12); length > 0; length--) {
                argument.append("'\\\"$`!\n -*?[]{}()<>|&;#~=%ä😀a"
                        .codePoints().skip(random.nextInt(30)).findFirst().stream()
                                .mapToObj(Character::toString)
                                .findFirst()
                                .orElse("z"));
            }
            arguments.add(argument.toString());
        }
        assertEquals(arguments, parseWithShell(arguments));
    }

    @Test
    void rejectsNulCharacter() {
        assertThrows(IllegalArgumentException.class, () -> ShellQuoting.quote(List.of("a\0b")));
    }

    private static List<String> parseWithShell(List<String> arguments) throws Exception {
        List<String> all = new ArrayList<>(List.of("printf", "%s\\0"));
        all.addAll(arguments);
        return parseWithShell(ShellQuoting.quote(all));
    }

    private static List<String> parseWithShell(String line) throws Exception {
        Process sh =
                new ProcessBuilder("sh", "-c", line).redirectErrorStream(true).start();
        String output = new String(sh.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(0, sh.waitFor(), output);
        List<String> found = new ArrayList<>(List.of(output.split("\0", -1)));
        found.removeLast();
        return found;
    }
}
