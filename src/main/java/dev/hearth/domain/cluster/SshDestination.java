// SPDX-License-Identifier: Apache-2.0
package dev.hearth.domain.cluster;

import dev.hearth.domain.input.PastedText;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A node's {@code host} value, split as ssh splits {@code [ssh://][user@]host[:port]}. The parts are not validated.
 *
 * @param user empty if absent
 * @param port empty if absent
 */
public record SshDestination(String user, String host, String port) {
    private static final Pattern PARTS = Pattern.compile("(?:ssh://|ssh +)?(?:(\\S+)@)?([^:@/]+)(?::([^:/]+))?/?");

    /** Splits the text. Text in any other form is returned as the host, where validation rejects it. */
    public static SshDestination split(String text) {
        String value = PastedText.clean(text);
        Matcher parts = PARTS.matcher(value);
        return parts.matches()
                ? new SshDestination(
                        Objects.requireNonNullElse(parts.group(1), ""),
                        parts.group(2),
                        Objects.requireNonNullElse(parts.group(3), ""))
                : new SshDestination("", value, "");
    }

    /** Returns the host in its normal form, or empty if any part is invalid. */
    Optional<String> validHost() {
        boolean valid = (user.isEmpty() || FieldValidators.user(user).isPresent())
                && (port.isEmpty() || FieldValidators.port(port).isPresent());
        return FieldValidators.host(host).filter(name -> valid);
    }

    /** Returns the user and port as overrides of other SSH settings. */
    ClusterDraft.Ssh toOverrides() {
        return new ClusterDraft.Ssh(user, port, "", "", "", "");
    }
}
