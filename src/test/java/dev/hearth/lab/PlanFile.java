// SPDX-License-Identifier: Apache-2.0
package dev.hearth.lab;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Writes plan files for the lab's network. Each write replaces the file. */
final class PlanFile {
    private final Path path;
    /** Last octet of the IP address, by node number, for nodes that are not at their default address. */
    private final Map<Integer, Integer> nodeOctets = new TreeMap<>();

    private int vipOctet = 200;

    PlanFile(Path path) {
        this.path = path;
    }

    Path path() {
        return path;
    }

    /**
     * Returns the plan's {@code advanced} section, which selects the component versions for the lab. The online lab
     * uses the versions that Hearth ships.
     */
    static String releasesSection() {
        return Lab.isOffline() ? "advanced: {releases: " + SimulatedInternet.RELEASES + "}\n" : "";
    }

    void setNodeOctet(int node, int octet) {
        nodeOctets.put(node, octet);
    }

    void setVipOctet(int octet) {
        vipOctet = octet;
    }

    /** Sets a key under {@code advanced} in the plan that was written last. */
    void setAdvanced(String key, String value) throws IOException {
        String plan = Files.readString(path);
        String entry = "advanced: {" + key + ": " + value;
        Files.writeString(
                path, plan.contains("advanced: {") ? plan.replace("advanced: {", entry + ", ") : plan + entry + "}\n");
    }

    /** Writes a plan for k3s and kube-vip only. */
    void writeControlPlane(int servers) throws IOException {
        write(servers, "scope: control-plane\n" + releasesSection());
    }

    /** Writes a plan with the given top-level YAML sections added. */
    void write(int servers, String sections) throws IOException {
        String nodes = IntStream.rangeClosed(1, servers)
                .mapToObj(i ->
                        "  - {name: node%d, host: 192.168.5.%d}\n".formatted(i, nodeOctets.getOrDefault(i, 10 + i)))
                .collect(Collectors.joining());
        // Accept the virtualization and time sync warnings, because containers have no kernel or clock of their own.
        // Accept a high fsync latency, because all nodes share one disk.
        // The stand-in for k3s allows cgroup v1 by itself.
        // One extra node is included, which a test may add later.
        String accepted = IntStream.rangeClosed(1, servers + 1)
                .mapToObj(i -> "  - node%1$d/os.virt\n  - node%1$d/time.sync\n  - node%1$d/res.fsync\n".formatted(i))
                .collect(Collectors.joining());
        Files.writeString(path, """
                schema: 1
                name: home
                network:
                  subnet: 192.168.5.0/24
                  gateway: 192.168.5.1
                  dns: [192.168.5.1]
                  dhcp: 192.168.5.100-192.168.5.150
                  vip: 192.168.5.%d
                  pool: 192.168.5.201-192.168.5.220
                  traefik: 192.168.5.201
                ssh:
                  user: homelab
                  key: %s
                  sudo: password
                nodes:
                %saccepted:
                %s%s""".formatted(vipOctet, Lab.SSH_KEY, nodes, accepted, sections));
    }

    void append(String sections) throws IOException {
        Files.writeString(path, sections, StandardOpenOption.APPEND);
    }
}
