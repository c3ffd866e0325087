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
 * Expands tokens and environment variables as described in ssh_config(5) under TOKENS and ENVIRONMENT VARIABLES. The
 * results were compared with {@code ssh -v} of OpenSSH 9.2. A token that a keyword does not accept is left unchanged,
 * whereas ssh rejects the whole configuration.
 *
 * @param endpoint the host, user and port, without key or proxy settings
 * @param keyAlias the HostKeyAlias; empty for none
 */
record SshTokenExpander(SshHost endpoint, String keyAlias, SshConfig.LocalSystem localSystem) {
    private static final Pattern PLACEHOLDER = Pattern.compile("%(.)|\\$\\{(\\w+)}");
    private static final Set<Character> PROXY_JUMP_TOKENS = Set.of('h', 'n', 'p', 'r');

    /** Expands a HostName value. The alias is the only value that its tokens can refer to. */
    static String expandHostName(String value, String alias) {
        return PLACEHOLDER
                .matcher(value)
                .replaceAll(match -> Matcher.quoteReplacement(
                        "%%".equals(match.group()) ? "%" : "%h".equals(match.group()) ? alias : match.group()));
    }

    String expandProxyJump(String value) {
        return PLACEHOLDER
                .matcher(value)
                .replaceAll(match -> Matcher.quoteReplacement(
                        match.group(1) != null
                                        && (PROXY_JUMP_TOKENS.contains(
                                                        match.group(1).charAt(0))
                                                || "%".equals(match.group(1)))
                                ? resolveToken(match.group(1).charAt(0)).orElse(match.group())
                                : match.group()));
    }

    /**
     * Expands an IdentityFile value. The home directory is left as {@code ~}, to be resolved by the code that opens the
     * file. Returns empty if the value refers to an undefined environment variable.
     */
    Optional<String> expandPath(String value) {
        String homePrefix = "~" + localSystem.resolveToken('u').orElse("") + "/";
        StringBuilder path = new StringBuilder();
        Matcher match =
                PLACEHOLDER.matcher(value.startsWith(homePrefix) ? "~/" + value.substring(homePrefix.length()) : value);
        while (match.find()) {
            String variable = match.group(2);
            Optional<String> replacement = variable == null
                    ? Optional.of(resolveToken(match.group(1).charAt(0)).orElse(match.group()))
                    : variable.equals("HOME") ? Optional.of("~") : localSystem.environmentVariable(variable);
            if (replacement.isEmpty()) {
                return Optional.empty();
            }
            match.appendReplacement(path, Matcher.quoteReplacement(replacement.get()));
        }
        return Optional.of(match.appendTail(path).toString());
    }

    private Optional<String> resolveToken(char letter) {
        return switch (letter) {
            case '%' -> Optional.of("%");
            case 'd' -> Optional.of("~");
            case 'h' -> Optional.of(endpoint.host());
            case 'n' -> Optional.of(endpoint.alias());
            case 'k' -> Optional.of(keyAlias.isEmpty() ? endpoint.alias() : keyAlias);
            case 'p' -> Optional.of(endpoint.port().isEmpty() ? "22" : endpoint.port());
            case 'r' -> endpoint.user().isEmpty() ? localSystem.resolveToken('u') : Optional.of(endpoint.user());
            case 'i', 'l', 'u' -> localSystem.resolveToken(letter);
            case 'L' -> localSystem.resolveToken('l').map(name -> name.split("\\.", 2)[0]);
            case 'C' ->
                localSystem
                        .resolveToken('l')
                        .flatMap(name -> resolveToken('r')
                                .map(user -> sha1Hex(name
                                        + endpoint.host()
                                        + resolveToken('p').orElse("")
                                        + user)));
            default -> Optional.empty();
        };
    }

    private static String sha1Hex(String text) {
        try {
            return HexFormat.of()
                    .formatHex(MessageDigest.getInstance("SHA-1").digest(text.getBytes(StandardCharsets.UTF_8)));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("SHA-1 is not available in this JVM", e);
        }
    }
}
