// SPDX-License-Identifier: Apache-2.0
package dev.hearth.adapter.network;

import dev.hearth.adapter.Patiently;
import dev.hearth.domain.net.Lease;
import dev.hearth.port.Network.Neighbour;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.stream.Stream;

/** Asks the system that we run on for its routes and neighbours; there are none when it does not tell. */
final class SystemTables {
    /** PowerShell takes some seconds to begin. */
    private static final Duration LIMIT = Duration.ofSeconds(10);

    private SystemTables() {}

    static List<Routes.Route> routes() {
        return read(
                "/proc/net/route",
                Routes::linux,
                List.of("/usr/sbin/netstat", "-rn", "-f", "inet"),
                Routes::mac,
                List.of("route.exe", "print", "-4", "0.0.0.0"),
                Routes::windows);
    }

    static List<Neighbour> neighbours() {
        return read(
                "/proc/net/arp",
                Neighbours::linux,
                List.of("/usr/sbin/arp", "-an"),
                Neighbours::mac,
                List.of("arp.exe", "-a"),
                Neighbours::windows);
    }

    /** By DHCP; several of one address where it was given more than once, the latest last. */
    static List<Lease> leases(List<String> cards) {
        String system = System.getProperty("os.name", "").toLowerCase(Locale.ROOT);
        List<List<String>> commands = system.startsWith("windows")
                ? List.of(List.of(
                        System.getenv().getOrDefault("SystemRoot", "C:\\Windows")
                                + "\\System32\\WindowsPowerShell\\v1.0\\powershell.exe",
                        "-NoProfile",
                        "-NonInteractive",
                        "-Command",
                        Leases.WINDOWS))
                : system.startsWith("mac")
                        ? cards.stream()
                                .map(card -> List.of("/usr/sbin/ipconfig", "getpacket", card))
                                .toList()
                        : List.of(List.of("nmcli", "-t", "-f", "DHCP4", "device", "show"));
        List<Lease> found = new ArrayList<>();
        for (String folder : List.of("/run/systemd/netif/leases", "/var/lib/dhcp", "/var/lib/dhclient")) {
            try (Stream<Path> files = Files.list(Path.of(folder))) {
                for (Path file : files.filter(Files::isReadable).sorted().toList()) {
                    found.addAll(Leases.of(Files.readString(file, StandardCharsets.ISO_8859_1)));
                }
            } catch (IOException e) {
                // Another program asks for addresses here.
            }
        }
        for (List<String> command : commands) {
            try {
                found.addAll(Leases.of(output(command, LIMIT)));
            } catch (IOException e) {
                // It is not installed.
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                return List.of();
            }
        }
        return found;
    }

    private static <T> List<T> read(
            String file,
            Function<String, List<T>> linux,
            List<String> macCommand,
            Function<String, List<T>> mac,
            List<String> windowsCommand,
            Function<String, List<T>> windows) {
        String system = System.getProperty("os.name", "").toLowerCase(Locale.ROOT);
        try {
            if (system.startsWith("windows")) {
                List<String> command = new ArrayList<>(windowsCommand);
                command.set(
                        0,
                        System.getenv().getOrDefault("SystemRoot", "C:\\Windows") + "\\System32\\"
                                + command.getFirst());
                return windows.apply(output(command, LIMIT));
            }
            return system.startsWith("mac")
                    ? mac.apply(output(macCommand, LIMIT))
                    : linux.apply(Files.readString(Path.of(file)));
        } catch (IOException e) {
            return List.of();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return List.of();
        }
    }

    /** ASCII is all that is read of it. */
    static String output(List<String> words, Duration limit) throws IOException, InterruptedException {
        Process process = new ProcessBuilder(words).redirectErrorStream(true).start();
        try {
            process.getOutputStream().close();
            return Patiently.call(limit, () -> {
                byte[] printed = process.getInputStream().readAllBytes();
                return process.waitFor() == 0 ? new String(printed, StandardCharsets.ISO_8859_1) : "";
            });
        } finally {
            process.destroyForcibly();
        }
    }
}
