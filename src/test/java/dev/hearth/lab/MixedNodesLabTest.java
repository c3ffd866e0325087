// SPDX-License-Identifier: Apache-2.0
package dev.hearth.lab;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/**
 * Builds a control plane on servers that differ in system, SSH server, sudo, login shell and NICs. The tests run in
 * order, each on the state that the previous one left.
 */
@Tag("lab")
@ExtendWith(SaveNodeLogs.class)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class MixedNodesLabTest {
    private static final List<Server> SERVERS = List.of(
            new Server("node1", "debian13-rust", "bash", "eth0"),
            new Server("node2", "two-nics", "fish", "enp1s0"),
            new Server("node3", "dropbear", "tcsh", "eth0"),
            new Server("node4", "debian13", "zsh", "eth0"));

    private static final Map<String, Set<String>> EMPTY_NODE_CONTENTS = new HashMap<>();
    private static HearthCli hearth;

    private record Server(String name, String kind, String shell, String lanInterface) {}

    @BeforeAll
    static void bootNodes(@TempDir Path directory) throws IOException {
        Lab.resetNodes(SERVERS.stream().map(Server::kind).toList());
        for (Server server : SERVERS) {
            LoginShells.useNoisy(server.name(), server.shell());
            EMPTY_NODE_CONTENTS.put(server.name(), NodeContents.of(server.name()));
        }
        hearth = HearthCli.in(directory);
        hearth.plan().writeControlPlane(SERVERS.size());
    }

    @Test
    @Order(1)
    void buildsClusterAndThenFindsNothingToChange() {
        hearth.run("apply").assertSuccess().report("build four mixed servers");
        hearth.kubectl().awaitHealthyServers(SERVERS.size());
        hearth.run("apply").assertNoChanges();
    }

    /** Leader election picks any candidate, so kube-vip is paused on all servers but the intended successor. */
    @Test
    @Order(2)
    void vipFailsOverToLanInterfaceOfEveryServer() {
        List<Server> remaining = new ArrayList<>(SERVERS);
        while (!remaining.isEmpty()) {
            Server holder = awaitHolder();
            // If only the holder remains, the VIP has to move to another server first.
            Server next = Stream.concat(remaining.stream(), SERVERS.stream())
                    .filter(server -> !server.equals(holder))
                    .findFirst()
                    .orElseThrow();
            remaining.remove(next);
            List<Server> others = SERVERS.stream()
                    .filter(server -> !server.equals(holder) && !server.equals(next))
                    .toList();
            others.forEach(server -> signalKubeVip(server, "STOP"));
            Lab.run("cut", holder.name());
            Lab.report(
                    "VIP failover to " + next.kind(),
                    Lab.await(
                            next.name() + " to hold the VIP",
                            () -> !vipInterfaces(next).isEmpty()));
            assertEquals(List.of(next.lanInterface()), vipInterfaces(next), next.name());
            Lab.await("the API server at the VIP on " + next.name(), () -> Lab.isApiReachable(Lab.VIP));
            others.forEach(server -> signalKubeVip(server, "CONT"));
            Lab.run("boot", holder.name());
            hearth.kubectl().awaitHealthyServers(SERVERS.size());
        }
    }

    @Test
    @Order(3)
    void uninstallLeavesNothingOnNodes() {
        hearth.run("uninstall", "--confirm", "home").assertSuccess().report("uninstall four mixed servers");
        for (Server server : SERVERS) {
            NodeContents.assertNothingAdded(server.name(), EMPTY_NODE_CONTENTS.get(server.name()));
        }
    }

    private static Server awaitHolder() {
        Lab.await(
                "kube-vip on every server, and exactly one holder of the VIP",
                () -> SERVERS.stream().allMatch(MixedNodesLabTest::runsKubeVip)
                        && holders().size() == 1);
        return holders().getFirst();
    }

    private static List<Server> holders() {
        return SERVERS.stream()
                .filter(server -> !vipInterfaces(server).isEmpty())
                .toList();
    }

    private static boolean runsKubeVip(Server server) {
        return !Lab.ssh(server.name(), "pidof kube-vip || true").isBlank();
    }

    private static void signalKubeVip(Server server, String signal) {
        Lab.ssh(server.name(), "kill -" + signal + " $(pidof kube-vip)");
    }

    private static List<String> vipInterfaces(Server server) {
        return Lab.ssh(server.name(), "ip -o -4 addr show to " + Lab.VIP + " | awk '{print $2}'")
                .lines()
                .toList();
    }
}
