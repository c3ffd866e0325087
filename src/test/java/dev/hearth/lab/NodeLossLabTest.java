// SPDX-License-Identifier: Apache-2.0
package dev.hearth.lab;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/**
 * Cuts each of three nodes in turn and prints the downtimes. The targets are 15 s for the API server, 20 s for HTTPS
 * and 60 s for cluster DNS.
 */
@Tag("lab")
@ExtendWith(SaveNodeLogs.class)
class NodeLossLabTest {
    /** Names the folder of a running lab cluster, which is then measured instead of building new ones. */
    private static final String CLUSTER_FOLDER = "hearth.cluster";

    @TempDir
    Path directory;

    @Test
    @DisabledIfSystemProperty(named = CLUSTER_FOLDER, matches = ".+")
    void clusterBuiltInOrderSurvivesLossOfAnyNode() throws Exception {
        applyAndMeasure("in order", FullPlatformFixture.prepare(directory, 3));
    }

    @Test
    @DisabledIfSystemProperty(named = CLUSTER_FOLDER, matches = ".+")
    void clusterBuiltWithOverlapSurvivesLossOfAnyNode() throws Exception {
        HearthCli hearth = FullPlatformFixture.prepare(directory, 3);
        hearth.plan().setAdvanced("order", "overlap");
        applyAndMeasure("overlap", hearth);
    }

    @Test
    @DisabledIfSystemProperty(named = CLUSTER_FOLDER, matches = ".+")
    void clusterGrownFromOneNodeSurvivesLossOfAnyNode() throws Exception {
        HearthCli hearth = FullPlatformFixture.prepare(directory, 1);
        hearth.run("apply").assertSuccess();
        FullPlatformFixture.writePlan(hearth, 3);
        applyAndMeasure("grown", hearth);
    }

    @Test
    @EnabledIfSystemProperty(named = CLUSTER_FOLDER, matches = ".+")
    void existingClusterSurvivesLossOfAnyNode() throws Exception {
        Kubectl kubectl = new Kubectl(Path.of(System.getProperty(CLUSTER_FOLDER), "kubeconfig"));
        new NodeLossMeter(kubectl, directory).measureEveryNode("existing cluster");
    }

    private void applyAndMeasure(String description, HearthCli hearth) throws Exception {
        hearth.run("apply").assertSuccess();
        new NodeLossMeter(hearth.kubectl(), directory).measureEveryNode(description);
        FullPlatformFixture.assertWorking(hearth);
    }
}
