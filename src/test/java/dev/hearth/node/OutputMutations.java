// SPDX-License-Identifier: Apache-2.0
package dev.hearth.node;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/** Damages the output of a node command, as an unusual or broken program on the node would. */
public final class OutputMutations {
    private static final List<String> JUNK = List.of(
            "",
            " ",
            "-",
            "-1",
            "9".repeat(40),
            "1e999",
            "NaN",
            "1,5",
            "/",
            ".",
            "=",
            "%s",
            "{x}",
            "\u0000",
            "ü",
            "a b c");

    private OutputMutations() {}

    /** Returns the output with one to three lines removed, repeated, cut short or partly replaced. */
    public static String damage(String output, Random random) {
        List<String> lines = new ArrayList<>(output.lines().toList());
        for (int edits = random.nextInt(1, 4); edits > 0 && !lines.isEmpty(); edits--) {
            int index = random.nextInt(lines.size());
            String line = lines.get(index);
            int start = random.nextInt(line.indexOf('=') + 1, line.length() + 1);
            int end = random.nextInt(start, line.length() + 1);
            String junk = JUNK.get(random.nextInt(JUNK.size()));
            switch (random.nextInt(6)) {
                case 0 -> lines.remove(index);
                case 1 -> lines.add(index, line);
                case 2 -> lines.set(index, line.substring(0, start));
                case 3 -> lines.set(index, line.substring(0, line.indexOf('=') + 1) + junk);
                default -> lines.set(index, line.substring(0, start) + junk + line.substring(end));
            }
        }
        return String.join("\n", lines) + "\n";
    }
}
