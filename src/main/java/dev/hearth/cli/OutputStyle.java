// SPDX-License-Identifier: Apache-2.0
package dev.hearth.cli;

import java.io.Console;
import java.util.Map;
import java.util.Optional;

/** How a run is printed as text. No style uses color, so {@code NO_COLOR} is always honored. */
public enum OutputStyle {
    /** A line whenever a component changes its state. */
    PLAIN,
    /** A table of the components that is redrawn in place. */
    LIVE,
    /** A line whenever a step changes its state. */
    VERBOSE;

    /** Returns the default style for this process's standard output. */
    public static OutputStyle detect() {
        boolean isTerminal = Optional.ofNullable(System.console())
                .filter(Console::isTerminal)
                .isPresent();
        return detect(isTerminal, System.getProperty("os.name", ""), System.getenv());
    }

    /**
     * Returns {@link #LIVE} only for a terminal that is known to interpret ANSI escape sequences. The classic Windows
     * console prints them literally, so on Windows the terminal has to identify itself.
     */
    static OutputStyle detect(boolean isTerminal, String osName, Map<String, String> environment) {
        String term = environment.getOrDefault("TERM", "");
        boolean knownWindowsTerminal = osName.startsWith("Windows")
                && (environment.containsKey("WT_SESSION")
                        || environment.containsKey("TERM_PROGRAM")
                        || "ON".equals(environment.get("ConEmuANSI")));
        return isTerminal && !term.equals("dumb") && (!term.isEmpty() || knownWindowsTerminal) ? LIVE : PLAIN;
    }
}
