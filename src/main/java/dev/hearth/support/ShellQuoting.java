// SPDX-License-Identifier: Apache-2.0
package dev.hearth.support;

import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The only place that builds shell command lines. The remote user's login shell parses the line, so arguments are
 * quoted in a way that sh, bash, zsh, ksh and fish all read back unchanged: in single quotes, with quotes and
 * backslashes escaped outside them (fish treats a backslash inside single quotes as an escape).
 */
public final class ShellQuoting {
    /** Matches arguments that no shell interprets, anywhere after the command name. */
    private static final Pattern SAFE_UNQUOTED = Pattern.compile("[A-Za-z0-9_./:@%+,=-]+");

    private ShellQuoting() {}

    /** Quotes every argument, for commands that are executed. */
    public static String quote(List<String> arguments) {
        return arguments.stream().map(ShellQuoting::quote).collect(Collectors.joining(" "));
    }

    /**
     * Quotes only the arguments that need it, for commands that users read. Do not use it for the first word of a line,
     * where {@code a=b} is an assignment.
     */
    public static String quoteIfNeeded(Object... arguments) {
        return Arrays.stream(arguments)
                .map(String::valueOf)
                .map(argument -> SAFE_UNQUOTED.matcher(argument).matches() ? argument : quote(argument))
                .collect(Collectors.joining(" "));
    }

    /** Quotes an argument for PowerShell, which also ends a string at a typographic single quote. */
    public static String quoteForPowerShell(String argument) {
        return "'" + argument.replaceAll("['‘’‚‛]", "$0$0") + "'";
    }

    private static String quote(String argument) {
        StringBuilder quoted = new StringBuilder("'");
        for (int i = 0; i < argument.length(); i++) {
            char c = argument.charAt(i);
            switch (c) {
                case '\'' -> quoted.append("'\\''");
                case '\\' -> quoted.append("'\\\\'");
                case '\0' -> throw new IllegalArgumentException("A shell argument must not contain a NUL character");
                default -> quoted.append(c);
            }
        }
        return quoted.append('\'').toString();
    }
}
