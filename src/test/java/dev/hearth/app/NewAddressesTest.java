// SPDX-License-Identifier: Apache-2.0
package dev.hearth.app;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearth.app.cli.ExitCodes;
import dev.hearth.domain.cluster.ClusterDraft;
import dev.hearth.domain.secret.Secret;
import dev.hearth.node.K3sPaths;
import dev.hearth.node.NodeShell;
import dev.hearth.port.ClusterApi;
import dev.hearth.port.NodeStatus;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * A LAN with other addresses than before, as a person finds back. Played machines keep theirs, so k3s is made to have
 * run with others.
 */
@Timeout(180)
class NewAddressesTest extends TypedCommands {
    @Test
    void theClusterBeginsAnewWithWhatOneServerHasAndIsWholeAtTheNewAddresses() throws Exception {
        build(3, "platform");
        assertEquals(
                ExitCodes.OK,
                run(
                        "add-node",
                        plan,
                        "--name",
                        "node4",
                        "--host",
                        "192.168.5.14",
                        "--role",
                        "agent",
                        "--accept-new-host-keys"),
                this::all);
        for (int number = 1; number <= 4; number++) {
            NodeShell shell = shell(number);
            shell.write(
                    K3sPaths.CONFIG,
                    "0600",
                    Secret.of(shell.read(K3sPaths.CONFIG)
                            .orElseThrow()
                            .replace("node-ip: \"192.168.5.1", "node-ip: \"192.168.5.3")));
            shell.restart(number == 4 ? K3sPaths.AGENT_UNIT : K3sPaths.SERVER_UNIT);
        }
        bench.homelab().clock().sleep(Duration.ofSeconds(60));
        ClusterDraft draft = bench.planFiles().read(Path.of(plan)).draft();
        ClusterDraft.Network old = draft.network();
        bench.planFiles()
                .write(
                        draft.withNetwork(new ClusterDraft.Network(
                                old.subnet(),
                                old.gateway(),
                                old.dns(),
                                old.dhcp(),
                                "192.168.5.199",
                                "192.168.5.206-192.168.5.219",
                                "192.168.5.206",
                                old.apiName())),
                        Path.of(plan));

        assertEquals(ExitCodes.FAILED, run("repair", plan), this::all);
        assertTrue(
                err.toString().contains("etcd knows node1 192.168.5.31, node2 192.168.5.32, node3 192.168.5.33.")
                        && err.toString().contains("now@node1"),
                this::all);
        assertEquals(ExitCodes.OK, run("snapshot", "restore", plan, "now@node1", "--confirm", "practice"), this::all);
        assertTrue(shell(1).read(K3sPaths.CONFIG).orElseThrow().contains("node-ip: \"192.168.5.11\""));
        assertTrue(
                shell(4).read(K3sPaths.CONFIG).orElseThrow().contains("server: \"https://192.168.5.199:6443\""),
                "it would look for the cluster where it was");
        assertEquals(ExitCodes.OK, run("repair", plan), this::all);
        assertEquals(ExitCodes.OK, run("apply", plan), this::all);
        assertTrue(out.toString().contains("Ready: 0 changes"), this::all);
        ClusterApi api =
                bench.homelab().apis().open("192.168.5.199", bench.kubeconfigs().load(bench.kubeconfig("practice")));
        assertEquals(3, api.nodes().stream().filter(NodeStatus::etcdVoter).count());
    }

    private NodeShell shell(int number) throws Exception {
        return new NodeShell(
                node(number).name(), bench.hosts().connect(node(number).access()));
    }
}
