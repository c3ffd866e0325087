// SPDX-License-Identifier: Apache-2.0
package dev.hearth.recipe.controlplane;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearth.domain.cluster.ClusterSpec;
import dev.hearth.domain.cluster.Decisions;
import dev.hearth.domain.cluster.NodeSpec;
import dev.hearth.engine.plan.Change;
import dev.hearth.engine.plan.Probe;
import dev.hearth.node.K3sPaths;
import dev.hearth.recipe.shared.Keys;
import dev.hearth.recipe.shared.Standing;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A server's configuration: what counts as a difference, when it is a drift, and what a repair does. */
class ConfigStepTest {
    private final Played world = new Played();
    private final NodeSpec node1 = Played.spec().nodes().getFirst();
    private String right = "";

    @BeforeEach
    void aMember() throws Exception {
        world.facts(1, "old.config=home\nold.data=server\n");
        right = Configs.of(Played.spec(), node1, world).render().revealText();
        world.answers.put("unit-state k3s", Played.unit("active"));
    }

    private Probe probe(String file) throws Exception {
        world.answers.put("read-file " + K3sPaths.CONFIG, file);
        return new ConfigStep(Played.spec(), node1, world.ports()).probe(world);
    }

    @Test
    void theFileAsPlannedIsLeftAlone() throws Exception {
        assertInstanceOf(Probe.Satisfied.class, probe(right));
    }

    @Test
    void aDifferenceUnderARunningServerIsADriftThatIsWritten() throws Exception {
        Probe.Drifted drifted =
                assertInstanceOf(Probe.Drifted.class, probe(right.replace("servicelb", "local-storage")));
        assertEquals(K3sPaths.CONFIG + " differs: disable", drifted.why());
        assertEquals(
                List.of(Change.Verb.WRITE, Change.Verb.CREATE),
                drifted.repair().stream().map(Change::verb).toList());
        new ConfigStep(Played.spec(), node1, world.ports()).act(world);
        List<String> acts = world.asked.stream()
                .filter(asked -> !asked.contains("unit-state") && !asked.contains("read-file"))
                .toList();
        assertEquals(
                List.of("node1 write-file " + K3sPaths.CONFIG_BEFORE, "node1 write-file " + K3sPaths.CONFIG), acts);
    }

    @Test
    void aDifferenceBeforeTheStartIsWrittenWithoutARestart() throws Exception {
        world.answers.put("unit-state k3s", Played.unit("inactive"));
        assertInstanceOf(Probe.Needed.class, probe(right.replace("servicelb", "local-storage")));
        new ConfigStep(Played.spec(), node1, world.ports()).act(world);
        assertFalse(world.asked.contains("node1 restart-unit k3s"));
    }

    @Test
    void aFileThatWasEditedByHandIsADriftThatNamesWhatGoes() throws Exception {
        Probe.Drifted drifted =
                assertInstanceOf(Probe.Drifted.class, probe(right + "debug: true\nkubelet-arg:\n- max-pods=200\n"));
        assertEquals(K3sPaths.CONFIG + " differs: format, debug, kubelet-arg", drifted.why());
        assertEquals(
                "debug, kubelet-arg in /etc/rancher/k3s/config.yaml; own settings belong in /etc/rancher/k3s/config.yaml.d",
                drifted.repair().getLast().subject());
        assertEquals(
                K3sPaths.CONFIG + " differs: format",
                assertInstanceOf(Probe.Drifted.class, probe("no: [yaml")).why());
    }

    @Test
    void whatIsReplacedIsKeptAndNeverOverACopyThatIsThere() throws Exception {
        String mine = right + "debug: true\n";
        probe(mine);
        ConfigStep step = new ConfigStep(Played.spec(), node1, world.ports());
        step.act(world);
        assertEquals(mine, world.written.get(K3sPaths.CONFIG_BEFORE));
        world.written.clear();
        world.answers.put("read-file " + K3sPaths.CONFIG_BEFORE, mine);
        step.act(world);
        assertEquals(List.of(K3sPaths.CONFIG), List.copyOf(world.written.keySet()), "it was cut short after the copy");
        world.answers.put("read-file " + K3sPaths.CONFIG_BEFORE, "older");
        step.act(world);
        assertEquals(mine, world.written.get(K3sPaths.CONFIG_BEFORE + "-2"));
        world.written.clear();
        world.answers.put("read-file " + K3sPaths.CONFIG, right);
        step.act(world);
        assertEquals(List.of(K3sPaths.CONFIG), List.copyOf(world.written.keySet()), "its own file is not kept");
    }

    @Test
    void aMemberNoLongerNeedsWhatOnlyMattersForJoining() throws Exception {
        assertInstanceOf(Probe.Satisfied.class, probe(right.replace("cluster-init: \"true\"\n", "")));
        world.facts(1, "old.config=home\n");
        assertInstanceOf(Probe.Drifted.class, probe(right.replace("cluster-init: \"true\"\n", "")));
    }

    @Test
    void oneMoreServerInTheCertificateIsNoDriftAndTheVipMissingIsOne() throws Exception {
        assertInstanceOf(Probe.Satisfied.class, probe(right.replace(", \"192.168.5.13\"", "")));
        assertEquals(
                K3sPaths.CONFIG + " differs: tls-san",
                assertInstanceOf(
                                Probe.Drifted.class,
                                probe(right.replace("tls-san: [\"192.168.5.200\", ", "tls-san: [")))
                        .why());
    }

    /** Another value would restart every server of a cluster that stands. */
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
    void etcdIsAsPatientAsWhenTheClusterBegan(@Nullable String accepted, String election, @Nullable String standing)
            throws Exception {
        ClusterSpec spec = Played.spec()
                .withDecisions(Decisions.NONE.accept(accepted == null ? List.of() : List.of(accepted), true));
        world.facts(
                        1,
                        standing == null
                                ? "old.config=home\nold.election=9\n"
                                : "old.config=home\nold.data=server\nold.election=" + standing + "\n")
                .facts(3, "");
        for (NodeSpec server : List.of(spec.nodes().getFirst(), spec.nodes().getLast())) {
            assertEquals(
                    "election-timeout=" + election,
                    Configs.of(spec, server, world).lists().get("etcd-arg").getLast());
        }
    }

    @Test
    void theFirstServerBeginsOnlyWhereNoClusterStands() throws Exception {
        world.facts(1, "");
        String joining = Configs.of(Played.spec(), node1, world).render().revealText();
        assertTrue(
                joining.contains("server: \"https://192.168.5.200:6443\"") && !joining.contains("cluster-init"),
                joining);
        world.with(Keys.STANDING, new Standing(node1, false));
        assertTrue(Configs.of(Played.spec(), node1, world).render().revealText().contains("cluster-init: \"true\""));
    }
}
