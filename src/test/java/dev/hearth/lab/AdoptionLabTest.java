// SPDX-License-Identifier: Apache-2.0
package dev.hearth.lab;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Imports clusters that Hearth did not create and adds a node, without changing the existing servers. */
@Tag("lab")
@ExtendWith(SaveNodeLogs.class)
class AdoptionLabTest {
    @BeforeAll
    static void requireOfflineLab() {
        Lab.requireOffline("its script that installs a cluster without Hearth");
    }

    @Test
    void addsServerToManuallyInstalledCluster(@TempDir Path directory) throws IOException {
        Lab.resetNodes(3);
        ManualK3sInstall.createCluster(2);
        List<String> before = k3sState("node1", "node2");
        HearthCli hearth = adopt(directory);
        hearth.run("add-node", "--name", "node3", "--host", "192.168.5.13").assertSuccess();
        assertEquals(before, k3sState("node1", "node2"));
        assertEquals(List.of("node1", "node2", "node3"), hearth.kubectl().nodeNames());
    }

    /** A default k3s installation has one server and serves the API at that server's own IP address. */
    @Test
    void monitorsAndAddsAgentToSingleServerWithoutVip(@TempDir Path directory) throws IOException {
        Lab.resetNodes(3);
        ManualK3sInstall.createCluster(1);
        // kube-vip releases the VIP only if it shuts down gracefully, so the address is also removed explicitly.
        Lab.ssh("node1", """
                /usr/local/bin/k3s kubectl --kubeconfig /etc/rancher/k3s/k3s.yaml -n kube-system \\
                  delete daemonset kube-vip-ds --cascade=foreground
                ip addr del 192.168.5.200/32 dev eth0 2>/dev/null || true
                """);
        Lab.await("the VIP to be released", () -> !Lab.isApiReachable(Lab.VIP));
        List<String> before = k3sState("node1");
        HearthCli hearth = adopt(directory);
        hearth.run("status").assertSuccess();
        hearth.run("add-node", "--name", "node3", "--host", "192.168.5.13", "--role", "agent")
                .assertSuccess();
        hearth.run("status", "--steps").assertSuccess();
        assertEquals(before, k3sState("node1"));
        assertEquals(
                "https://192.168.5.11:6443",
                hearth.kubectl().run("config", "view", "-o", "jsonpath={.clusters[0].cluster.server}"));
        assertEquals(List.of("node1", "node3"), hearth.kubectl().nodeNames());
    }

    /**
     * Generates a plan file from node1's cluster with {@code hearth adopt}, and marks the preflight warnings that are
     * expected for node3 as accepted.
     */
    private static HearthCli adopt(Path directory) throws IOException {
        HearthCli hearth = HearthCli.in(directory);
        hearth.run(
                        "adopt",
                        "--name",
                        "home",
                        "--host",
                        "192.168.5.11",
                        "--user",
                        "homelab",
                        "--key",
                        Lab.SSH_KEY.toString())
                .assertSuccess();
        hearth.plan().append(PlanFile.releasesSection() + "accepted: [node3/os.virt, node3/time.sync]\n");
        return hearth;
    }

    /** Returns each node's k3s invocation ID and the checksums of its k3s binary and configuration. */
    private static List<String> k3sState(String... nodes) {
        String script = """
                systemctl show -p InvocationID k3s
                find /etc/rancher /etc/systemd/system /usr/local/bin -type f ! -name k3s.yaml -exec sha256sum {} +
                """;
        return Stream.of(nodes).map(node -> Lab.ssh(node, script)).toList();
    }
}
