// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.testing;

import dev.hearth.domain.kubernetes.ObjectRef;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.domain.secret.Secret;
import dev.hearth.node.K3sPaths;
import dev.hearth.simulator.SimulatorFixtures;
import dev.hearth.simulator.fixture.ClusterSpecs;
import dev.hearth.simulator.fixture.StepFixture;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** A simulated cluster of three servers that Hearth did not create, for tests of the import dialog. */
public final class ImportableCluster {
    /** A kubeconfig that points to the first server. */
    public static final Path KUBECONFIG = Path.of("home.yaml");
    /** A kubeconfig that was copied unchanged from a server, and so points to 127.0.0.1. */
    public static final Path LOOPBACK_KUBECONFIG = Path.of("k3s.yaml");

    public final StepFixture simulator = StepFixture.withVip(3);
    public final InstrumentedAdapters adapters =
            new InstrumentedAdapters(simulator.homelab(), simulator.hosts, simulator.apis);

    public ImportableCluster() {
        // The comments in config.yaml name Hearth as its author.
        for (String node : List.of("node1", "node2", "node3")) {
            simulator.writeFile(
                    node,
                    K3sPaths.CONFIG,
                    simulator.readFile(node, K3sPaths.CONFIG).replaceAll("(?m)^#.*\n", ""));
        }
        // The import reads the VIP from a kube-vip pod.
        simulator.put(
                new ObjectRef("v1", "Pod", "kube-system", "kube-vip-ds-x"),
                Map.of(
                        "spec",
                        Map.of(
                                "containers",
                                List.of(Map.of(
                                        "name", "kube-vip",
                                        "image",
                                                SimulatorFixtures.RELEASES
                                                        .kubeVip()
                                                        .image(),
                                        "env", List.of(Map.of("name", "address", "value", ClusterSpecs.VIP)))))));
        addKubeconfig(KUBECONFIG, "192.168.5.11");
        addKubeconfig(LOOPBACK_KUBECONFIG, "127.0.0.1");
    }

    private void addKubeconfig(Path file, String server) {
        try {
            Secret kubeconfig = simulator.apis.rewriteKubeconfig(simulator.kubeconfig(), server, "home");
            simulator.homelab().kubeconfigs().merge(file, "home", kubeconfig);
        } catch (ProblemException e) {
            throw new AssertionError(e);
        }
    }

    /** Returns whether any command has run on a node. */
    public boolean wasInspected() {
        return !simulator.hosts.commands.isEmpty();
    }

    /** Leaves the cluster without a VIP, as most installers do. */
    public void removeKubeVip() {
        simulator.refs("Pod").forEach(simulator::remove);
        simulator.refs("DaemonSet").forEach(simulator::remove);
    }

    /** Makes the servers report a subnet that has no space for an address pool, so the imported plan is incomplete. */
    public void shrinkSubnet() {
        removeKubeVip();
        simulator.hosts.stub("survey", """
                survey=1
                os.machine=x86_64
                net.address=eth0 192.168.5.11/29 static
                net.route=default 192.168.5.10 eth0
                net.nameserver=192.168.5.14
                end=ok
                """);
    }
}
