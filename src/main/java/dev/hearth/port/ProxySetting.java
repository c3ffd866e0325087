// SPDX-License-Identifier: Apache-2.0
package dev.hearth.port;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The HTTP proxy through which Hearth reaches the internet.
 *
 * @param host empty unless a proxy is configured manually
 * @param port 1 to 65535; 0 unless a proxy is configured manually
 */
public record ProxySetting(Kind kind, String host, int port) {
    /** Uses the proxy of the system or the environment. */
    public static final ProxySetting SYSTEM = new ProxySetting(Kind.SYSTEM, "", 0);

    public static final ProxySetting NONE = new ProxySetting(Kind.NONE, "", 0);
    private static final int MAX_PORT = 65_535;
    private static final Pattern OWN = Pattern.compile("([A-Za-z0-9.-]+|\\[[0-9A-Fa-f:]+]):(\\d{1,5})");

    /** The source of the proxy configuration. */
    public enum Kind {
        SYSTEM,
        NONE,
        OWN
    }

    /** Parses {@code system}, {@code none} or {@code host:port}. Returns empty for anything else. */
    public static Optional<ProxySetting> parse(String text) {
        Matcher matcher = OWN.matcher(text.strip());
        return switch (text.strip()) {
            case "system" -> Optional.of(SYSTEM);
            case "none" -> Optional.of(NONE);
            default ->
                matcher.matches()
                        ? Optional.of(new ProxySetting(Kind.OWN, matcher.group(1), Integer.parseInt(matcher.group(2))))
                                .filter(setting -> setting.port() > 0 && setting.port() <= MAX_PORT)
                        : Optional.empty();
        };
    }

    /** Returns the form that {@link #parse} accepts. */
    public String text() {
        return switch (kind) {
            case SYSTEM -> "system";
            case NONE -> "none";
            case OWN -> host + ":" + port;
        };
    }
}
