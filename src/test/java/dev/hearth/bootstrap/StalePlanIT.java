// SPDX-License-Identifier: Apache-2.0
package dev.hearth.bootstrap;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearth.application.Adapters;
import dev.hearth.cli.ExitCodes;
import dev.hearth.domain.cluster.ClusterDraft;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.provision.common.cluster.RecordPlanStep;
import dev.hearth.simulator.fixture.InterceptedAdapters;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests that an older copy of a plan needs consent, and that an edit of the current plan does not. */
class StalePlanIT extends AbstractCommandTest {

    private static final String LABELS = "k3s.labels";

    @Test
    void refusesCopyFromBeforeNodeWasAddedUntilAccepted() throws Exception {
        startWithCluster(1, "control-plane");
        String old = copyPlan();
        assertEquals(ExitCodes.OK, addAgentNode4(), this::output);

        for (String command : List.of("plan", "apply", "repair")) {
            assertRefused("not in this plan: nodes: node4.", command, old);
        }
        assertEquals(2, stored().nodes().size());

        assertEquals(ExitCodes.OK, run("apply", old, "--accept-stale-plan"), this::output);
        assertEquals(1, stored().nodes().size());
        assertEquals(ExitCodes.OK, run("apply", old), this::output);
    }

    @Test
    void refusesCopyThatBringsBackRemovedNodeButLetsAddNodeDoIt() throws Exception {
        startWithCluster(1, "control-plane");
        assertEquals(ExitCodes.OK, addAgentNode4(), this::output);
        String old = copyPlan();
        assertEquals(ExitCodes.OK, run("remove-node", plan, "node4", "--confirm", "node4"), this::output);

        assertRefused("still in this plan: nodes: node4.", "apply", old);
        forgetOnThisComputer();
        assertRefused("still in this plan: nodes: node4.", "apply", old);

        assertEquals(ExitCodes.OK, addAgentNode4(), this::output);
    }

    @Test
    void leavesRemovedMachineAloneWhileApiServerIsDown() throws Exception {
        startWithCluster(1, "control-plane");
        assertEquals(ExitCodes.OK, addAgentNode4(), this::output);
        assertRemovedNodeStaysEmptyWithoutApi("node4", "node1");
    }

    @Test
    void leavesRemovedFirstServerAloneWhileApiServerIsDown() throws Exception {
        startWithCluster(2, "control-plane");
        assertRemovedNodeStaysEmptyWithoutApi("node1", "node2");
    }

    private void assertRemovedNodeStaysEmptyWithoutApi(String removed, String server) throws Exception {
        String old = copyPlan();
        assertEquals(ExitCodes.OK, run("remove-node", plan, removed, "--confirm", removed), this::output);
        ClusterDraft current = stored();
        Files.delete(adapters.clusters().folder("practice").resolve("plan-history"));
        Files.setLastModifiedTime(
                Path.of(old), FileTime.from(adapters.clock().instant().plusSeconds(1)));
        stopK3s(server);

        assertEquals(ExitCodes.FAILED, run("repair", old, "--json"), this::output);

        assertTrue(output().contains("plan-stale"), this::output);
        assertFalse(output().contains("\"step-acting\",\"step\":\"" + removed + "/"), this::output);
        assertEquals(List.of(server), nodeNames(), "the server was started in order to read the record");
        assertEquals(current, stored());

        stopK3s(server);
        assertEquals(ExitCodes.OK, run("repair", old, "--accept-stale-plan"), this::output);
        assertTrue(nodeNames().contains(removed));
    }

    @Test
    void replacesFirstServerWithCurrentPlanWhileApiServerIsDown() throws Exception {
        startWithCluster(3, "control-plane");
        reinstall(1);
        stopK3s("node2");

        assertEquals(ExitCodes.OK, run("repair", plan), this::output);
        assertEquals(ExitCodes.OK, run("status", plan), this::output);
    }

    private void stopK3s(String node) {
        adapters.homelab()
                .world()
                .update(_ -> adapters.homelab()
                        .world()
                        .findNode(node)
                        .orElseThrow()
                        .service()
                        .stop());
    }

    @Test
    void refusesEditedOlderCopyOnAnotherComputer() throws Exception {
        startWithCluster(1, "control-plane");
        String old = copyPlan();
        edit(plan, LABELS, "disk=ssd");
        assertEquals(ExitCodes.OK, run("apply", plan), this::output);
        forgetOnThisComputer();
        edit(old, "nodes[0].k3s.labels", "room=attic");

        assertRefused("not in this plan: k3s.labels: disk=ssd.", "apply", old);

        assertEquals(ExitCodes.OK, run("apply", plan), this::output);
    }

    @Test
    void appliesEditsOfTheCurrentFileIncludingDeletions() throws Exception {
        startWithCluster(1, "control-plane");

        for (String labels : List.of("disk=ssd", "", "disk=ssd", "disk=hdd", "disk=ssd")) {
            edit(plan, LABELS, labels);
            assertEquals(ExitCodes.OK, run("apply", plan), this::output);
            assertEquals(labels, stored().text(LABELS));
        }
    }

    @Test
    void refusesBackupThatWasMovedOverTheCurrentFile() throws Exception {
        startWithCluster(1, "control-plane");
        Path old = Path.of(copyPlan());
        Files.setLastModifiedTime(old, FileTime.from(Instant.EPOCH));
        edit(plan, LABELS, "disk=ssd");
        assertEquals(ExitCodes.OK, run("apply", plan), this::output);
        Files.move(old, Path.of(plan), StandardCopyOption.REPLACE_EXISTING);

        assertRefused("disk=ssd", "apply", plan);
    }

    @Test
    void comparesWithStoredPlanAndNodesWhenEarlierReleaseLeftNoHistory() throws Exception {
        startWithCluster(1, "control-plane");
        String withoutNode = copyPlan();
        assertEquals(ExitCodes.OK, addAgentNode4(), this::output);
        String withoutLabel = copyPlan();
        Files.setLastModifiedTime(Path.of(withoutLabel), FileTime.from(Instant.EPOCH));
        edit(plan, LABELS, "disk=ssd");
        assertEquals(ExitCodes.OK, run("apply", plan), this::output);
        api().objects().delete(RecordPlanStep.CONFIG_MAP);
        Files.delete(adapters.clusters().folder("practice").resolve("plan-history"));

        assertRefused("nodes: node4", "apply", withoutNode);
        assertRefused("disk=ssd", "apply", withoutLabel);

        edit(plan, LABELS, "");
        Files.setLastModifiedTime(
                Path.of(plan), FileTime.from(adapters.clock().instant().plusSeconds(1)));
        assertEquals(ExitCodes.OK, run("apply", plan), this::output);
    }

    @Test
    void listsMissingRecordInDryRunButNotAsDrift() throws Exception {
        startWithCluster(1, "control-plane");
        api().objects().delete(RecordPlanStep.CONFIG_MAP);

        assertEquals(ExitCodes.OK, run("status", plan), this::output);
        assertEquals(ExitCodes.CHANGES, run("plan", plan), this::output);
        assertTrue(output().contains("ConfigMap kube-system/hearth-plan"), this::output);
        assertEquals(ExitCodes.OK, run("apply", plan), this::output);
        assertEquals(ExitCodes.OK, run("plan", plan), this::output);
    }

    @Test
    void failsIfRecordCannotBeWritten() throws Exception {
        startWithCluster(1, "control-plane");
        api().objects().delete(RecordPlanStep.CONFIG_MAP);
        Adapters refusing = InterceptedAdapters.wrap(adapters, (call, invocation) -> {
            if (call.isChange() && call.toString().contains("hearth-plan")) {
                throw Problem.blocking(ProblemCode.ETCD_ALARM)
                        .withArg("code", "nospace")
                        .asException();
            }
            return invocation.proceed();
        });

        assertEquals(ExitCodes.FAILED, runOn(refusing, "apply", plan, "--json"), this::output);
        assertTrue(output().contains("\"step-failed\",\"step\":\"cluster/record-plan\""), this::output);
    }

    private void assertRefused(String difference, String... command) {
        assertEquals(ExitCodes.FINDINGS, run(command), this::output);
        assertTrue(output().contains(difference), this::output);
        assertTrue(output().contains("--accept-stale-plan"), this::output);
    }

    private void forgetOnThisComputer() throws Exception {
        adapters.kubeconfigs().delete(adapters.kubeconfig("practice"));
        adapters.clusters().delete("practice");
        assertFalse(Files.exists(adapters.clusters().folder("practice").resolve("plan-history")));
    }

    private String copyPlan() throws Exception {
        Path copy = Files.createTempFile(folder, "copy", ".yaml");
        return Files.copy(Path.of(plan), copy, StandardCopyOption.REPLACE_EXISTING)
                .toString();
    }

    private void edit(String file, String key, String value) throws Exception {
        Path path = Path.of(file);
        adapters.planFiles().write(adapters.planFiles().read(path).draft().withText(key, value), path);
    }

    private ClusterDraft stored() throws Exception {
        return adapters.clusters().load("practice");
    }
}
