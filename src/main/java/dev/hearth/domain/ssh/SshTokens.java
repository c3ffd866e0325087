// SPDX-License-Identifier: Apache-2.0
package dev.hearth.domain.ssh;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What stands for something else in values, as ssh_config(5) has it under TOKENS and ENVIRONMENT VARIABLES; compared
 * with {@code ssh -v} of OpenSSH 9.2. What a keyword does not accept stays as it is, where ssh refuses the whole
 * configuration.
 *
 * @param bare the machine, without the way there
 * @param keyAlias its HostKeyAlias; empty for none
 */
record SshTokens(SshHost bare, String keyAlias, SshConfig.Computer computer) {
    private static final Pattern PLACE = Pattern.compile("%(.)|\\$\\{(\\w+)}");
    private static final Set<Character> OF_A_JUMP = Set.of('h', 'n', 'p', 'r');

    /** HostName knows the name that was asked for, and nothing else. */
    static String hostName(String value, String alias) {
        return PLACE.matcher(value)
                .replaceAll(match -> Matcher.quoteReplacement(
                        "%%".equals(match.group()) ? "%" : "%h".equals(match.group()) ? alias : match.group()));
    }

    /** Of a ProxyJump. */
    String jump(String value) {
        return PLACE.matcher(value)
                .replaceAll(match -> Matcher.quoteReplacement(
                        match.group(1) != null
                                        && (OF_A_JUMP.contains(match.group(1).charAt(0)) || "%".equals(match.group(1)))
                                ? token(match.group(1).charAt(0)).orElse(match.group())
                                : match.group()));
    }

    /**
     * Of an IdentityFile. Home stays ~: the path is looked up where it is used. Empty when it names a variable that
     * there is not.
     */
    Optional<String> path(String value) {
        String own = "~" + computer.local('u').orElse("") + "/";
        StringBuilder path = new StringBuilder();
        Matcher match = PLACE.matcher(value.startsWith(own) ? "~/" + value.substring(own.length()) : value);
        while (match.find()) {
            String variable = match.group(2);
            Optional<String> known = variable == null
                    ? Optional.of(token(match.group(1).charAt(0)).orElse(match.group()))
                    : variable.equals("HOME") ? Optional.of("~") : computer.variable(variable);
            if (known.isEmpty()) {
                return Optional.empty();
            }
            match.appendReplacement(path, Matcher.quoteReplacement(known.get()));
        }
        return Optional.of(match.appendTail(path).toString());
    }

    private Optional<String> token(char letter) {
        return switch (letter) {
            case '%' -> Optional.of("%");
            case 'd' -> Optional.of("~");
            case 'h' -> Optional.of(bare.host());
            case 'n' -> Optional.of(bare.alias());
            case 'k' -> Optional.of(keyAlias.isEmpty() ? bare.alias() : keyAlias);
            case 'p' -> Optional.of(bare.port().isEmpty() ? "22" : bare.port());
            case 'r' -> bare.user().isEmpty() ? computer.local('u') : Optional.of(bare.user());
            case 'i', 'l', 'u' -> computer.local(letter);
            case 'L' -> computer.local('l').map(name -> name.split("\\.", 2)[0]);
            case 'C' ->
                computer.local('l')
                        .flatMap(name -> token('r')
                                .map(user ->
                                        hash(name + bare.host() + token('p').orElse("") + user)));
            default -> Optional.empty();
        };
    }

    private static String hash(String text) {
        try {
            return HexFormat.of()
                    .formatHex(MessageDigest.getInstance("SHA-1").digest(text.getBytes(StandardCharsets.UTF_8)));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java has SHA-1", e);
        }
    }
}
