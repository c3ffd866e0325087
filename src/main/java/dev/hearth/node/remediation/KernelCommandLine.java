// SPDX-License-Identifier: Apache-2.0
package dev.hearth.node.remediation;

import java.util.ArrayList;
import java.util.List;

/**
 * The kernel command line in a Raspberry Pi's cmdline.txt, of which only the first line counts. Parameters are
 * separated by spaces, a quoted value may contain spaces (kernel documentation, admin-guide/kernel-parameters), and
 * anything after {@code --} is not for the kernel.
 */
record KernelCommandLine(String text) {
    private static final String END_OF_PARAMETERS = "--";

    /** Returns those of the given parameters that are not passed to the kernel. */
    List<String> findMissing(List<String> required) {
        List<String> present = parameters();
        return required.stream().filter(token -> !present.contains(token)).toList();
    }

    /**
     * Returns the text with the parameters appended to the kernel's part of the line. The rest of the file is
     * unchanged.
     */
    String append(List<String> additional) {
        String line = firstLine();
        String rest = text.substring(line.length());
        int end = line.length();
        for (Token token : tokenize(line)) {
            if (token.text().equals(END_OF_PARAMETERS)) {
                end = token.start();
                break;
            }
        }
        String before = line.substring(0, end).stripTrailing();
        String after = line.substring(end).strip();
        return (before.isEmpty() ? "" : before + " ")
                + String.join(" ", additional)
                + (after.isEmpty() ? "" : " " + after)
                + rest;
    }

    boolean isEmpty() {
        return firstLine().isBlank();
    }

    private List<String> parameters() {
        List<String> all = tokenize(firstLine()).stream().map(Token::text).toList();
        return all.contains(END_OF_PARAMETERS) ? all.subList(0, all.indexOf(END_OF_PARAMETERS)) : all;
    }

    private String firstLine() {
        int end = 0;
        while (end < text.length() && text.charAt(end) != '\n' && text.charAt(end) != '\r') {
            end++;
        }
        return text.substring(0, end);
    }

    private record Token(int start, String text) {}

    private static List<Token> tokenize(String line) {
        List<Token> tokens = new ArrayList<>();
        boolean quoted = false;
        int start = -1;
        for (int i = 0; i <= line.length(); i++) {
            boolean blank = i == line.length() || (Character.isWhitespace(line.charAt(i)) && !quoted);
            if (blank && start >= 0) {
                tokens.add(new Token(start, line.substring(start, i)));
                start = -1;
            } else if (!blank) {
                start = start < 0 ? i : start;
                quoted ^= line.charAt(i) == '"';
            }
        }
        return tokens;
    }
}
