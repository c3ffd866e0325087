// SPDX-License-Identifier: Apache-2.0
package dev.hearth.lab;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** A cluster that somebody made by hand grows by Hearth, and its own servers do not notice. */
@Tag("lab")
@ExtendWith(KeepNodeLogs.class)
class AdoptionLabTest {
    @Test
    void aServerJoinsAClusterThatWasMadeByHand(@TempDir Path folder) throws Exception {
        Lab.fresh(3);
        Lab.bare(2);
        List<String> before = untouched("node1", "node2");
        HearthAtDesk hearth = new HearthAtDesk(folder);
        HearthAtDesk.Ended adopted =
                hearth.adopt("192.168.5.11", "releases: " + Lab.STATE.resolve("mirror/releases-upstream.yaml"));
        assertEquals(0, adopted.exitCode(), adopted.output());
        HearthAtDesk.Ended grown = hearth.run("add-node", "--name", "node3", "--host", "192.168.5.13");
        assertEquals(0, grown.exitCode(), grown.output());
        assertEquals(before, untouched("node1", "node2"));
        assertEquals(
                "node1 node2 node3",
                Lab.kubectl(hearth.kubeconfig(), "get", "nodes", "-o", "jsonpath={.items[*].metadata.name}"));
    }

    /**
     * As a plain install leaves it: one server, and the API at its own address. It is watched, and an agent joins it.
     */
    @Test
    void aServerWithoutASharedAddressIsWatchedAndGrows(@TempDir Path folder) throws Exception {
        Lab.fresh(3);
        Lab.bare(1);
        // kube-vip takes its address along when it ends in peace; where it did not, this does
        Lab.lab(
                "ssh",
                "node1",
                "/usr/local/bin/k3s kubectl --kubeconfig /etc/rancher/k3s/k3s.yaml -n kube-system delete daemonset kube-vip-ds --cascade=foreground;"
                        + " ip addr del 192.168.5.200/32 dev eth0 2>/dev/null; true");
        Lab.until("nobody has the shared address", () -> !Lab.pings("192.168.5.200"));
        List<String> before = untouched("node1");
        HearthAtDesk hearth = new HearthAtDesk(folder);
        HearthAtDesk.Ended adopted =
                hearth.adopt("192.168.5.11", "releases: " + Lab.STATE.resolve("mirror/releases-upstream.yaml"));
        assertEquals(0, adopted.exitCode(), adopted.output());
        HearthAtDesk.Ended alone = hearth.run("status");
        assertEquals(0, alone.exitCode(), alone.output());
        HearthAtDesk.Ended grown =
                hearth.run("add-node", "--name", "node3", "--host", "192.168.5.13", "--role", "agent");
        assertEquals(0, grown.exitCode(), grown.output());
        HearthAtDesk.Ended both = hearth.run("status", "--steps");
        assertEquals(0, both.exitCode(), both.output());
        assertEquals(before, untouched("node1"));
        assertEquals(
                "https://192.168.5.11:6443",
                Lab.kubectl(hearth.kubeconfig(), "config", "view", "-o", "jsonpath={.clusters[0].cluster.server}"));
        assertEquals(
                "node1 node3",
                Lab.kubectl(hearth.kubeconfig(), "get", "nodes", "-o", "jsonpath={.items[*].metadata.name}"));
    }

    /** When k3s began, and all that it reads. */
    private static List<String> untouched(String... nodes) {
        return Stream.of(nodes)
                .map(
                        node -> Lab.lab(
                                "ssh",
                                node,
                                "systemctl show -p InvocationID k3s; find /etc/rancher /etc/systemd/system /usr/local/bin -type f ! -name k3s.yaml -exec sha256sum {} +"))
                .toList();
    }
}
