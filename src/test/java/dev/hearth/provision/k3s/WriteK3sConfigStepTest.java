// SPDX-License-Identifier: Apache-2.0
package dev.hearth.provision.k3s;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearth.domain.cluster.ClusterSpec;
import dev.hearth.domain.cluster.NodeSpec;
import dev.hearth.domain.cluster.PreflightDecisions;
import dev.hearth.engine.plan.PlannedChange;
import dev.hearth.engine.plan.ProbeResult;
import dev.hearth.node.K3sPaths;
import dev.hearth.provision.context.ExistingCluster;
import dev.hearth.provision.context.OutputKeys;
import dev.hearth.provision.k3s.config.NodeConfigs;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Covers which differences in a server's config count, when they are drift, and what a repair does. */
class WriteK3sConfigStepTest {
    private final FakeControlPlane fake = new FakeControlPlane();
    private final NodeSpec node1 = FakeControlPlane.spec().nodes().getFirst();
    private String plannedConfig = "";

    @BeforeEach
    void setUpMember() throws Exception {
        fake.withFacts(1, "old.config=home\nold.data=server\n");
        plannedConfig =
                NodeConfigs.of(FakeControlPlane.spec(), node1, fake).render().revealText();
        fake.responses.put("unit-state k3s", FakeControlPlane.unitState("active"));
    }

    private ProbeResult probe(String file) throws Exception {
        fake.responses.put("read-file " + K3sPaths.CONFIG, file);
        return new WriteK3sConfigStep(FakeControlPlane.spec(), node1, fake.ports()).probe(fake);
    }

    @Test
    void acceptsPlannedFile() throws Exception {
        assertInstanceOf(ProbeResult.Satisfied.class, probe(plannedConfig));
    }

    @Test
    void reportsAndRepairsDriftOnRunningServer() throws Exception {
        ProbeResult.Drifted drifted =
                assertInstanceOf(ProbeResult.Drifted.class, probe(plannedConfig.replace("servicelb", "local-storage")));
        assertEquals(K3sPaths.CONFIG + " differs: disable", drifted.reason());
        assertEquals(
                List.of(PlannedChange.Verb.WRITE, PlannedChange.Verb.CREATE),
                drifted.repair().stream().map(PlannedChange::verb).toList());
        new WriteK3sConfigStep(FakeControlPlane.spec(), node1, fake.ports()).apply(fake);
        List<String> writes = fake.commands.stream()
                .filter(command -> !command.contains("unit-state") && !command.contains("read-file"))
                .toList();
        assertEquals(
                List.of("node1 write-file " + K3sPaths.CONFIG_BACKUP, "node1 write-file " + K3sPaths.CONFIG), writes);
    }

    @Test
    void writesWithoutRestartBeforeFirstStart() throws Exception {
        fake.responses.put("unit-state k3s", FakeControlPlane.unitState("inactive"));
        assertInstanceOf(ProbeResult.Needed.class, probe(plannedConfig.replace("servicelb", "local-storage")));
        new WriteK3sConfigStep(FakeControlPlane.spec(), node1, fake.ports()).apply(fake);
        assertFalse(fake.commands.contains("node1 restart-unit k3s"));
    }

    @Test
    void listsUserSettingsThatWillBeRemoved() throws Exception {
        ProbeResult.Drifted drifted = assertInstanceOf(
                ProbeResult.Drifted.class, probe(plannedConfig + "debug: true\nkubelet-arg:\n- max-pods=200\n"));
        assertEquals(K3sPaths.CONFIG + " differs: format, debug, kubelet-arg", drifted.reason());
        assertEquals(
                "debug, kubelet-arg in /etc/rancher/k3s/config.yaml; own settings belong in /etc/rancher/k3s/config.yaml.d",
                drifted.repair().getLast().subject());
        assertEquals(
                K3sPaths.CONFIG + " differs: format",
                assertInstanceOf(ProbeResult.Drifted.class, probe("no: [yaml")).reason());
    }

    @Test
    void backsUpWithoutOverwritingEarlierBackup() throws Exception {
        String userConfig = plannedConfig + "debug: true\n";
        probe(userConfig);
        WriteK3sConfigStep step = new WriteK3sConfigStep(FakeControlPlane.spec(), node1, fake.ports());
        step.apply(fake);
        assertEquals(userConfig, fake.written.get(K3sPaths.CONFIG_BACKUP));
        fake.written.clear();
        fake.responses.put("read-file " + K3sPaths.CONFIG_BACKUP, userConfig);
        step.apply(fake);
        assertEquals(List.of(K3sPaths.CONFIG), List.copyOf(fake.written.keySet()), "it was cut short after the copy");
        fake.responses.put("read-file " + K3sPaths.CONFIG_BACKUP, "older");
        step.apply(fake);
        assertEquals(userConfig, fake.written.get(K3sPaths.CONFIG_BACKUP + "-2"));
        fake.written.clear();
        fake.responses.put("read-file " + K3sPaths.CONFIG, plannedConfig);
        step.apply(fake);
        assertEquals(List.of(K3sPaths.CONFIG), List.copyOf(fake.written.keySet()), "its own file is not kept");
    }

    @Test
    void ignoresJoinOnlyKeysOnMember() throws Exception {
        assertInstanceOf(ProbeResult.Satisfied.class, probe(plannedConfig.replace("cluster-init: \"true\"\n", "")));
        fake.withFacts(1, "old.config=home\n");
        assertInstanceOf(ProbeResult.Drifted.class, probe(plannedConfig.replace("cluster-init: \"true\"\n", "")));
    }

    @Test
    void requiresVipSanButNotOtherServers() throws Exception {
        assertInstanceOf(ProbeResult.Satisfied.class, probe(plannedConfig.replace(", \"192.168.5.13\"", "")));
        assertEquals(
                K3sPaths.CONFIG + " differs: tls-san",
                assertInstanceOf(
                                ProbeResult.Drifted.class,
                                probe(plannedConfig.replace("tls-san: [\"192.168.5.200\", ", "tls-san: [")))
                        .reason());
    }

    /** A different value would restart every server of an existing cluster. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "|1000|",
                "node1/res.media|5000|",
                "node2/res.fsync|5000|",
                "node2/res.mem|1000|",
                "node1/res.media|1000|1000",
                "|5000|5000"
            })
    void keepsEtcdTimingOfExistingCluster(@Nullable String accepted, String election, @Nullable String existingTimeout)
            throws Exception {
        ClusterSpec spec = FakeControlPlane.spec()
                .withDecisions(
                        PreflightDecisions.NONE.toggleAccepted(accepted == null ? List.of() : List.of(accepted), true));
        fake.withFacts(
                        1,
                        existingTimeout == null
                                ? "old.config=home\nold.election=9\n"
                                : "old.config=home\nold.data=server\nold.election=" + existingTimeout + "\n")
                .withFacts(3, "");
        for (NodeSpec server : List.of(spec.nodes().getFirst(), spec.nodes().getLast())) {
            assertEquals(
                    "election-timeout=" + election,
                    NodeConfigs.of(spec, server, fake).lists().get("etcd-arg").getLast());
        }
    }

    @Test
    void firstServerInitializesOnlyWithoutExistingCluster() throws Exception {
        fake.withFacts(1, "");
        String joining =
                NodeConfigs.of(FakeControlPlane.spec(), node1, fake).render().revealText();
        assertTrue(
                joining.contains("server: \"https://192.168.5.200:6443\"") && !joining.contains("cluster-init"),
                joining);
        fake.with(OutputKeys.EXISTING_CLUSTER, new ExistingCluster(node1, false));
        assertTrue(NodeConfigs.of(FakeControlPlane.spec(), node1, fake)
                .render()
                .revealText()
                .contains("cluster-init: \"true\""));
    }
}
