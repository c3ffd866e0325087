// SPDX-License-Identifier: Apache-2.0
package dev.hearth.domain.ssh;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Splits a line of ssh_config(5) into tokens. Tokens are separated by whitespace, or by one equals sign after the
 * keyword, and are quoted if they contain spaces.
 */
final class SshConfigTokenizer {
    private static final Pattern EQUALS = Pattern.compile("^(\\s*[A-Za-z]+)\\s*=\\s*");

    private SshConfigTokenizer() {}

    /** Returns the tokens of a line, or an empty list for a comment. */
    static List<String> tokenize(String text) {
        String line = EQUALS.matcher(text).replaceFirst("$1 ");
        List<String> tokens = new ArrayList<>();
        StringBuilder token = new StringBuilder();
        boolean inToken = false;
        char quote = 0;
        for (int index = 0; index < line.length(); index++) {
            char character = line.charAt(index);
            if (quote != 0) {
                if (character == quote) {
                    quote = 0;
                } else if (character == '\\'
                        && index + 1 < line.length()
                        && (line.charAt(index + 1) == quote || line.charAt(index + 1) == '\\')) {
                    index++;
                    token.append(line.charAt(index));
                } else {
                    token.append(character);
                }
            } else if (character == '"' || character == '\'') {
                quote = character;
                inToken = true;
            } else if (character == '#' && !inToken) {
                break;
            } else if (Character.isWhitespace(character) || Character.isSpaceChar(character)) {
                inToken = finishToken(tokens, token, inToken);
            } else {
                token.append(character);
                inToken = true;
            }
        }
        var _ = finishToken(tokens, token, inToken);
        return List.copyOf(tokens);
    }

    private static boolean finishToken(List<String> tokens, StringBuilder token, boolean inToken) {
        if (inToken) {
            tokens.add(token.toString());
            token.setLength(0);
        }
        return false;
    }
}
