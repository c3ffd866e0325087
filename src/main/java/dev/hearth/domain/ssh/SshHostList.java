// SPDX-License-Identifier: Apache-2.0
package dev.hearth.domain.ssh;

import dev.hearth.domain.input.PastedText;
import dev.hearth.domain.network.Ipv4;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A pasted list of machines with one {@code [user@]host[:port]} per line. A line may start with {@code ssh://} or
 * {@code ssh} and may use {@code -p port} as on the command line.
 *
 * @param invalidLines the lines that could not be parsed
 */
public record SshHostList(List<SshHost> hosts, List<InvalidLine> invalidLines) {
    private static final Pattern LINE = Pattern.compile(
            "(?:ssh://|ssh\\s+)?(?:-p\\s*(?<before>[0-9]{1,5})\\s+)?(?:(?<user>[A-Za-z_][A-Za-z0-9_.-]*)@)?(?<host>[A-Za-z0-9](?:[A-Za-z0-9.-]*[A-Za-z0-9])?)(?::(?<port>[0-9]{1,5}))?/?(?:\\s+-p\\s*(?<after>[0-9]{1,5}))?");
    private static final int MAX_PORT = 65_535;

    /**
     * A line that could not be parsed.
     *
     * @param number the line number, starting at 1 and counting empty lines
     */
    public record InvalidLine(int number, String text) {}

    public SshHostList {
        hosts = List.copyOf(hosts);
        invalidLines = List.copyOf(invalidLines);
    }

    /** Parses the list, ignoring empty lines and lines that start with #. */
    public static SshHostList parse(String text) {
        List<SshHost> hosts = new ArrayList<>();
        List<InvalidLine> invalidLines = new ArrayList<>();
        List<String> lines = text.lines().map(PastedText::clean).toList();
        for (int index = 0; index < lines.size(); index++) {
            int number = index + 1;
            String line = lines.get(index);
            if (!line.isEmpty() && !line.startsWith("#")) {
                parseLine(line.replaceFirst("\\s+#.*$", ""))
                        .ifPresentOrElse(hosts::add, () -> invalidLines.add(new InvalidLine(number, line)));
            }
        }
        return new SshHostList(hosts, invalidLines);
    }

    private static Optional<SshHost> parseLine(String line) {
        Matcher match = LINE.matcher(line.replaceFirst("[,;]$", ""));
        if (!match.matches()) {
            return Optional.empty();
        }
        String port = Optional.ofNullable(match.group("port"))
                .or(() -> Optional.ofNullable(match.group("before")))
                .or(() -> Optional.ofNullable(match.group("after")))
                .orElse("");
        String host = match.group("host");
        // A value such as 192.168.1.300 is neither an IP address nor a host name.
        boolean invalidIp = host.matches("[0-9.]+") && Ipv4.parse(host).isEmpty();
        if (invalidIp || (!port.isEmpty() && (Integer.parseInt(port) < 1 || Integer.parseInt(port) > MAX_PORT))) {
            return Optional.empty();
        }
        return Optional.of(
                new SshHost("", host, Optional.ofNullable(match.group("user")).orElse(""), port, "", "", false));
    }
}
