// SPDX-License-Identifier: Apache-2.0
package dev.hearth.adapter.network;

import dev.hearth.domain.network.Ipv4;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** Parses the default routes from the routing tables of Linux, macOS and Windows, in order of preference. */
final class RouteTableParser {
    private static final String ANY = "0.0.0.0";
    private static final String ANY_HEX = "00000000";

    private RouteTableParser() {}

    /**
     * @param viaInterface the interface's name, or its IP address on Windows
     * @param metric lower values are preferred
     */
    record Route(String viaInterface, Ipv4 gateway, long metric) {}

    /**
     * Parses {@code /proc/net/route}, with the columns Iface, Destination, Gateway, Flags, RefCnt, Use, Metric and
     * Mask. Addresses are little-endian hex.
     */
    static List<Route> parseLinux(String table) {
        return parseLines(
                table,
                fields -> fields.length > 7 && fields[1].equals(ANY_HEX) && fields[7].equals(ANY_HEX)
                        ? parseLittleEndian(fields[2]).flatMap(gateway -> toRoute(fields[0], gateway, fields[6]))
                        : Optional.empty());
    }

    /**
     * Parses the output of {@code netstat -rn -f inet}, with the columns Destination, Gateway, Flags, Netif and Expire.
     * It is in order of preference.
     */
    static List<Route> parseMacOs(String table) {
        return parseLines(
                table,
                fields -> fields.length > 3 && fields[0].equals("default")
                        ? Ipv4.parse(fields[1]).map(gateway -> new Route(fields[3], gateway, 0))
                        : Optional.empty());
    }

    /**
     * Parses the output of {@code route print -4 0.0.0.0}: destination, mask, gateway, interface address and metric.
     * The headings are localized.
     */
    static List<Route> parseWindows(String table) {
        return parseLines(
                table,
                fields -> fields.length == 5 && fields[0].equals(ANY) && fields[1].equals(ANY)
                        ? Ipv4.parse(fields[2]).flatMap(gateway -> toRoute(fields[3], gateway, fields[4]))
                        : Optional.empty());
    }

    private static List<Route> parseLines(String table, Function<String[], Optional<Route>> parser) {
        Stream<Route> routes = table.lines()
                .map(line -> parser.apply(line.strip().split("\\s+", -1)))
                .flatMap(Optional::stream);
        return routes.filter(route -> route.gateway().bits() != 0)
                .sorted(Comparator.comparingLong(Route::metric))
                .toList();
    }

    private static Optional<Route> toRoute(String viaInterface, Ipv4 gateway, String metric) {
        return metric.matches("\\d{1,10}")
                ? Optional.of(new Route(viaInterface, gateway, Long.parseLong(metric)))
                : Optional.empty();
    }

    private static Optional<Ipv4> parseLittleEndian(String hex) {
        return hex.matches("[0-9a-fA-F]{8}")
                ? Optional.of(new Ipv4(Integer.toUnsignedLong(Integer.reverseBytes(HexFormat.fromHexDigits(hex)))))
                : Optional.empty();
    }
}
