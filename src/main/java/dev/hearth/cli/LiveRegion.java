// SPDX-License-Identifier: Apache-2.0
package dev.hearth.cli;

import dev.hearth.domain.problem.TerminalSanitizer;
import java.io.PrintWriter;
import java.util.List;

/** The last lines of a terminal, which are redrawn in place with ANSI escape sequences. */
final class LiveRegion {
    private static final String CSI = "\033[";

    private final PrintWriter out;
    private List<String> shown = List.of();

    LiveRegion(PrintWriter out) {
        this.out = out;
    }

    /**
     * Replaces the lines. Line wrapping is off while they are written, so that each takes one row at any terminal
     * width. It is on again after every call, in case the process is killed.
     */
    void show(List<String> lines) {
        if (lines.equals(shown)) {
            return;
        }
        StringBuilder frame = new StringBuilder("\r");
        if (!shown.isEmpty()) {
            frame.append(CSI).append(shown.size()).append('A');
        }
        frame.append(CSI + "?7l");
        for (String line : lines) {
            frame.append(CSI + "2K")
                    .append(TerminalSanitizer.sanitize(line).replace('\n', ' '))
                    .append("\r\n");
        }
        out.print(frame.append(CSI + "?7h" + CSI + "J"));
        out.flush();
        shown = List.copyOf(lines);
    }

    void clear() {
        show(List.of());
    }
}
