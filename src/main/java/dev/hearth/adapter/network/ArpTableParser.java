// SPDX-License-Identifier: Apache-2.0
package dev.hearth.adapter.network;

import dev.hearth.domain.network.Ipv4;
import dev.hearth.port.LocalNetwork.Neighbor;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Parses the ARP tables of Linux, macOS and Windows into the neighbors that responded. */
final class ArpTableParser {
    private static final Pattern MAC = Pattern.compile(
            "([0-9a-fA-F]{1,2})[:-]([0-9a-fA-F]{1,2})[:-]([0-9a-fA-F]{1,2})[:-]([0-9a-fA-F]{1,2})[:-]([0-9a-fA-F]{1,2})[:-]([0-9a-fA-F]{1,2})");
    /** ATF_COM: the neighbor has responded. */
    private static final int FLAG_COMPLETE = 2;

    private ArpTableParser() {}

    /** Parses {@code /proc/net/arp}, with the columns IP address, HW type, Flags, HW address, Mask and Device. */
    static List<Neighbor> parseLinux(String table) {
        return parseLines(
                table,
                fields -> fields.length > 5
                                && fields[2].matches("0x[0-9a-f]{1,8}")
                                && (Integer.parseInt(fields[2].substring(2), 16) & FLAG_COMPLETE) != 0
                        ? toNeighbor(fields[0], fields[3])
                        : Optional.empty());
    }

    /**
     * Parses the output of {@code arp -an}, such as {@code ? (192.168.1.1) at aa:b:c:d:e:f on en0 ifscope [ethernet]}.
     * It omits leading zeros.
     */
    static List<Neighbor> parseMacOs(String table) {
        return parseLines(
                table,
                fields -> fields.length > 3 && fields[1].matches("\\([0-9.]+\\)") && fields[2].equals("at")
                        ? toNeighbor(fields[1].substring(1, fields[1].length() - 1), fields[3])
                        : Optional.empty());
    }

    /**
     * Parses the output of {@code arp -a}: the IP address, the MAC address as aa-bb-cc-dd-ee-ff, and a localized type.
     */
    static List<Neighbor> parseWindows(String table) {
        return parseLines(table, fields -> fields.length > 2 ? toNeighbor(fields[0], fields[1]) : Optional.empty());
    }

    private static List<Neighbor> parseLines(String table, Function<String[], Optional<Neighbor>> parser) {
        return table.lines()
                .map(line -> parser.apply(line.strip().split("\\s+", -1)))
                .flatMap(Optional::stream)
                .toList();
    }

    /** Skips multicast and broadcast MAC addresses, which belong to no device. */
    private static Optional<Neighbor> toNeighbor(String address, String mac) {
        return MAC.matcher(mac)
                .results()
                .findFirst()
                .filter(match -> match.group().equals(mac))
                .map(ArpTableParser::canonical)
                .filter(canonicalMac -> !canonicalMac.equals("00:00:00:00:00:00")
                        && (Integer.parseInt(canonicalMac.substring(0, 2), 16) & 1) == 0)
                .flatMap(canonicalMac -> Ipv4.parse(address).map(ip -> new Neighbor(ip, canonicalMac)));
    }

    private static String canonical(MatchResult match) {
        return Stream.iterate(1, group -> group <= match.groupCount(), group -> group + 1)
                .map(group -> (match.group(group).length() == 1 ? "0" : "")
                        + match.group(group).toLowerCase(Locale.ROOT))
                .collect(Collectors.joining(":"));
    }
}
