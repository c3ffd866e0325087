// SPDX-License-Identifier: Apache-2.0
package dev.hearth.adapter.network;

import dev.hearth.adapter.TimeLimiter;
import dev.hearth.domain.network.DhcpLease;
import dev.hearth.port.LocalNetwork.Neighbor;
import dev.hearth.support.OperatingSystem;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/** Reads the workstation's routes, ARP neighbors and DHCP leases. A table that cannot be read is treated as empty. */
final class SystemNetworkTables {
    /** PowerShell takes several seconds to start. */
    private static final Duration COMMAND_TIMEOUT = Duration.ofSeconds(10);

    private SystemNetworkTables() {}

    static List<RouteTableParser.Route> routes() {
        return readTable(
                "/proc/net/route",
                RouteTableParser::parseLinux,
                List.of("/usr/sbin/netstat", "-rn", "-f", "inet"),
                RouteTableParser::parseMacOs,
                List.of(OperatingSystem.windowsProgram("System32", "route.exe"), "print", "-4", "0.0.0.0"),
                RouteTableParser::parseWindows);
    }

    static List<Neighbor> neighbors() {
        return readTable(
                "/proc/net/arp",
                ArpTableParser::parseLinux,
                List.of("/usr/sbin/arp", "-an"),
                ArpTableParser::parseMacOs,
                List.of(OperatingSystem.windowsProgram("System32", "arp.exe"), "-a"),
                ArpTableParser::parseWindows);
    }

    /** Returns the DHCP leases. An address that was leased more than once has several, with the latest last. */
    static List<DhcpLease> leases(List<String> interfaceNames) {
        List<List<String>> commands = switch (OperatingSystem.current()) {
            case LINUX -> List.of(List.of("nmcli", "-t", "-f", "DHCP4", "device", "show"));
            case MACOS ->
                interfaceNames.stream()
                        .map(interfaceName -> List.of("/usr/sbin/ipconfig", "getpacket", interfaceName))
                        .toList();
            case WINDOWS ->
                List.of(List.of(
                        OperatingSystem.windowsPowerShell(),
                        "-NoProfile",
                        "-NonInteractive",
                        "-Command",
                        DhcpLeaseParser.WINDOWS_SCRIPT));
        };
        List<DhcpLease> found = new ArrayList<>();
        for (String folder : List.of("/run/systemd/netif/leases", "/var/lib/dhcp", "/var/lib/dhclient")) {
            try (Stream<Path> files = Files.list(Path.of(folder))) {
                for (Path file : files.filter(Files::isReadable).sorted().toList()) {
                    found.addAll(DhcpLeaseParser.parse(Files.readString(file, StandardCharsets.ISO_8859_1)));
                }
            } catch (IOException e) {
                // The folder cannot be read, usually because this system uses another DHCP client.
            }
        }
        for (List<String> command : commands) {
            try {
                found.addAll(DhcpLeaseParser.parse(runCommand(command, COMMAND_TIMEOUT)));
            } catch (IOException e) {
                // The command is not installed.
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                return List.of();
            }
        }
        return found;
    }

    private static <T> List<T> readTable(
            String file,
            Function<String, List<T>> linux,
            List<String> macCommand,
            Function<String, List<T>> mac,
            List<String> windowsCommand,
            Function<String, List<T>> windows) {
        try {
            return switch (OperatingSystem.current()) {
                case LINUX -> linux.apply(Files.readString(Path.of(file)));
                case MACOS -> mac.apply(runCommand(macCommand, COMMAND_TIMEOUT));
                case WINDOWS -> windows.apply(runCommand(windowsCommand, COMMAND_TIMEOUT));
            };
        } catch (IOException e) {
            return List.of();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return List.of();
        }
    }

    /** Returns the command's output. It is decoded as Latin-1 because only its ASCII parts are parsed. */
    static String runCommand(List<String> command, Duration timeout) throws IOException, InterruptedException {
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        try {
            process.getOutputStream().close();
            return TimeLimiter.call(timeout, () -> {
                byte[] printed = process.getInputStream().readAllBytes();
                return process.waitFor() == 0 ? new String(printed, StandardCharsets.ISO_8859_1) : "";
            });
        } finally {
            process.destroyForcibly();
        }
    }
}
