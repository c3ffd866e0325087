// SPDX-License-Identifier: Apache-2.0
package dev.hearth.lab;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.ui.testing.HeadlessToolkit;
import dev.hearth.ui.wizard.PageId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/**
 * Gives Hearth wrong, stale and harmful plans for a running cluster of three servers and two agents, and checks on the
 * nodes that nothing was harmed.
 */
@Tag("desk")
@Tag("window-suite")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@ExtendWith({HeadlessToolkit.class, SaveNodeLogs.class})
class SafetyLabTest {
    private static final List<String> NODES = List.of("node1", "node2", "node3", "node4", "node5");
    private static final String BAD_SERVER_OPTION = "--kube-apiserver-arg=audit-policy-file=/missing";
    private static final String SNAPSHOTS = "/var/lib/rancher/k3s/server/db/snapshots/";

    /** An app that writes one file to a local volume on the node with the label {@code notes}. */
    private static final String APP = """
            apiVersion: v1
            kind: PersistentVolumeClaim
            metadata: {name: notes}
            spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
            ---
            apiVersion: apps/v1
            kind: Deployment
            metadata: {name: notes}
            spec:
              selector: {matchLabels: {app: notes}}
              template:
                metadata: {labels: {app: notes}}
                spec:
                  nodeSelector: {notes: here}
                  terminationGracePeriodSeconds: 1
                  volumes: [{name: data, persistentVolumeClaim: {claimName: notes}}]
                  containers:
                    - name: notes
                      image: rancher/mirrored-library-busybox:1.37.0
                      command: [sh, -c, 'echo milk > /data/list && exec sleep 86400']
                      volumeMounts: [{name: data, mountPath: /data}]
            """;

    @TempDir
    static Path folder;

    private static HearthCli hearth;
    private static String planWithoutNode5;
    private static String currentPlan;

    /** The state of k3s on a node. The invocation ID changes whenever systemd starts k3s. */
    private record K3sState(String configChecksum, String invocationId) {}

    @BeforeAll
    static void buildCluster() throws IOException {
        // The last machine becomes another cluster.
        Lab.resetNodes(NODES.size() + 1);
        hearth = HearthCli.in(Files.createDirectory(folder.resolve("first")));
        hearth.plan().writeControlPlane(4);
        editPlan(plan -> plan.replace("192.168.5.14}", "192.168.5.14, role: agent}"));
        hearth.run("apply").assertSuccess().report("build three servers and an agent");
        planWithoutNode5 = Files.readString(hearth.plan().path());
        hearth.run("add-node", "--name", "node5", "--host", "192.168.5.15", "--role", "agent")
                .assertSuccess();
        currentPlan = Files.readString(hearth.plan().path());
        hearth.kubectl().run("label", "node", "node5", "notes=here");
        hearth.kubectl()
                .run(
                        "apply",
                        "-f",
                        Files.writeString(folder.resolve("app.yaml"), APP).toString());
    }

    @AfterEach
    void restorePlanFile() throws IOException {
        editPlan(_ -> currentPlan);
    }

    @Test
    @Order(1)
    void refusesToRemoveNodeWhoseIpIsSwappedWithAnother() throws IOException {
        editPlan(plan -> plan.replace("192.168.5.14", "SWAPPED")
                .replace("192.168.5.15", "192.168.5.14")
                .replace("SWAPPED", "192.168.5.15"));

        assertRefused("node-changed", hearth, "remove-node", "node5", "--confirm", "node5");
    }

    @Test
    @Order(2)
    void refusesToRemoveRenamedNode() throws IOException {
        editPlan(plan -> plan.replace("node5", "spare"));

        assertRefused("node-changed", hearth, "remove-node", "spare", "--confirm", "spare");
    }

    @Test
    @Order(3)
    void refusesPlanFromBeforeNodeWasAdded() throws IOException {
        editPlan(_ -> planWithoutNode5);

        assertRefused("plan-stale", hearth, "apply").assertOutputContains("node5");
    }

    @Test
    @Order(4)
    void refusesOlderPlanOnSecondComputer() throws IOException {
        HearthCli second = HearthCli.in(Files.createDirectory(folder.resolve("second")));
        Files.writeString(second.plan().path(), planWithoutNode5);

        assertRefused("plan-stale", second, "apply").assertOutputContains("node5");
    }

    /** The other cluster's only server is also named node1. */
    @Test
    @Order(5)
    void refusesPlanOfOtherClusterWithSameName() throws IOException {
        HearthCli other = HearthCli.in(Files.createDirectory(folder.resolve("other")));
        other.plan().setNodeOctet(1, 16);
        other.plan().setVipOctet(199);
        other.plan().writeControlPlane(1);
        editPlan(_ -> Lab.read(other.plan().path()));
        assertRefused("cluster-folder-taken", hearth, "apply");

        other.run("apply").assertSuccess().report("build another cluster with the same name");
        K3sState otherServer = readK3sState("node6", "k3s");

        assertRefused("cluster-is-another", hearth, "apply");
        assertRefused("cluster-is-another", hearth, "uninstall", "--confirm", "home");
        assertEquals(otherServer, readK3sState("node6", "k3s"));
        Lab.run("cut", "node6");
    }

    @Test
    @Order(6)
    void refusesDamagedSnapshotBeforeStoppingAnyServer() {
        hearth.run("snapshot take").assertSuccess();
        Lab.ssh("node1", "cd " + SNAPSHOTS + " && head -c 100000 $(ls -d hearth-* | head -1) > damaged");

        assertRefused("snapshot-corrupt", hearth, "snapshot restore", "damaged", "--confirm", "home");
    }

    @Test
    @Order(7)
    void refusesToRemoveNodeWithVolumeWithoutConsent() {
        String directory = awaitVolumeOn("node5");

        assertRefused("removal-deletes-volumes", hearth, "remove-node", "node5", "--confirm", "node5")
                .assertOutputContains("default/notes");

        assertEquals("milk", Lab.ssh("node5", "cat " + directory + "/list").strip());
    }

    /** Moving the directory away looks like a disk that is not mounted. */
    @Test
    @Order(8)
    void createsMissingVolumeDirectoryOnlyWithConsent() {
        String directory = awaitVolumeOn("node5");
        Lab.ssh("node5", "mv " + directory + " /var/lib/rancher/unmounted");

        hearth.run("repair").assertSuccess().assertOutputContains("default/notes");
        Lab.ssh("node5", "test ! -e " + directory);

        hearth.run("repair", "--accept-volume-loss").assertSuccess();
        assertEquals("", Lab.ssh("node5", "ls -A " + directory).strip());
        assertEquals(
                "milk", Lab.ssh("node5", "cat /var/lib/rancher/unmounted/list").strip());
    }

    @Test
    @Order(9)
    void rollsBackOptionThatStopsServer() throws IOException {
        Map<String, K3sState> before = readK3sStates();
        editPlan(plan -> plan + "k3s: {options: '" + BAD_SERVER_OPTION + "'}\n");

        CommandResult result = hearth.run("apply");

        result.report("apply and roll back a bad server option");
        assertEquals(List.of("k3s-change-rolled-back"), result.failureCodes(), result.output());
        result.assertOutputContains("/missing");
        assertOneNodeWasRolledBack(before);
    }

    @Test
    @Order(10)
    void rollsBackOptionThatStopsAgents() throws IOException {
        Map<String, K3sState> before = readK3sStates();
        YAMLMapper yaml = new YAMLMapper();
        JsonNode plan = yaml.readTree(currentPlan);
        for (int agent : List.of(3, 4)) {
            plan.withObject("/nodes/" + agent + "/k3s").put("options", "--kubelet-arg=no-such-flag=1");
        }
        yaml.writeValue(hearth.plan().path().toFile(), plan);

        CommandResult result = hearth.run("apply");

        result.report("apply and roll back a bad agent option");
        assertEquals(List.of("k3s-change-rolled-back"), result.failureCodes(), result.output());
        result.assertOutputContains("no-such-flag");
        assertOneNodeWasRolledBack(before);
    }

    @Test
    @Order(11)
    void appliesEditedCurrentPlanWithoutFlag() throws IOException {
        hearth.run("apply").assertSuccess();
        editPlan(plan -> plan + "k3s: {labels: [room=cellar]}\n");

        hearth.run("apply").assertSuccess();

        assertEquals(
                NODES.size(),
                hearth.kubectl()
                        .run("get", "nodes", "-l", "room=cellar", "-o", "name")
                        .lines()
                        .count());
    }

    @Test
    @Order(12)
    void rollsBackOptionEnteredInWindow() {
        Map<String, K3sState> before = readK3sStates();
        try (LabWindow window = new LabWindow(hearth.directory())) {
            window.openDashboard("home");
            window.press("section-settings");
            window.press("open-page-network");
            window.tabToField("k3s-options", "network-advanced").replaceText(BAD_SERVER_OPTION);
            window.advanceTo(PageId.NODES);
            window.keys().tabTo("ssh-sudo-secret").type(Lab.SUDO_PASSWORD);
            window.review();
            window.advanceTo(PageId.RUN);

            List<Problem> problems = window.awaitRunProblems();

            window.screenshot("rollback");
            assertEquals(
                    List.of(ProblemCode.K3S_CHANGE_ROLLED_BACK),
                    problems.stream().map(Problem::code).toList());
        }
        assertOneNodeWasRolledBack(before);
    }

    @Test
    @Order(13)
    void removesNodeWithVolumeAfterConsentAndGivesAppNewVolume() {
        hearth.kubectl().run("label", "node", "node4", "notes=here");

        hearth.run("remove-node", "node5", "--confirm", "node5", "--accept-volume-loss")
                .assertSuccess()
                .report("remove an agent with a volume");

        assertEquals(NODES.subList(0, 4), hearth.kubectl().nodeNames());
        awaitVolumeOn("node4");
    }

    @Test
    @Order(14)
    void leavesRemovedNodeEmptyWhenOlderPlanMeetsClusterWithoutQuorum() throws IOException {
        HearthCli third = HearthCli.in(Files.createDirectory(folder.resolve("third")));
        Files.writeString(third.plan().path(), currentPlan + "k3s: {labels: [room=cellar]}\n");
        Lab.ssh("node2", "systemctl stop k3s");
        Lab.ssh("node3", "systemctl stop k3s");

        CommandResult result = third.run("apply");

        assertEquals(List.of("plan-stale"), result.failureCodes(), result.output());
        Lab.ssh("node5", "test ! -e /usr/local/bin/k3s");
    }

    /** Waits until the app has written its file on a node, and returns the directory of its volume. */
    private static String awaitVolumeOn(String node) {
        String find = "dirname /var/lib/rancher/k3s/storage/*_default_notes/list";
        Lab.await("the app's file on " + node, () -> !Lab.ssh(node, find).contains("*"));
        return Lab.ssh(node, find).strip();
    }

    private static void editPlan(UnaryOperator<String> edit) throws IOException {
        Files.writeString(
                hearth.plan().path(), edit.apply(Files.readString(hearth.plan().path())));
    }

    /** Runs a command that must fail with a problem code, and leave the nodes and the stored plan as they were. */
    private static CommandResult assertRefused(String code, HearthCli cli, String command, String... options) {
        Map<String, K3sState> before = readK3sStates();
        Path storedPlan = hearth.directory().resolve("data/hearth/clusters/home/draft.yaml");
        String storedBefore = Lab.read(storedPlan);

        CommandResult result = cli.run(command, options);

        assertNotEquals(0, result.exitCode(), result.output());
        result.assertOutputContains("\"" + code + "\"");
        assertEquals(List.of(), result.changedSteps());
        assertEquals(before, readK3sStates());
        assertEquals(NODES, hearth.kubectl().nodeNames());
        assertFalse(hearth.kubectl().run("get", "nodes").contains("SchedulingDisabled"));
        assertEquals(storedBefore, Lab.read(storedPlan));
        return result;
    }

    private static void assertOneNodeWasRolledBack(Map<String, K3sState> before) {
        Map<String, K3sState> after = readK3sStates();
        for (String node : NODES) {
            assertEquals(before.get(node).configChecksum(), after.get(node).configChecksum(), node);
        }
        List<String> restarted = NODES.stream()
                .filter(node -> !before.get(node).equals(after.get(node)))
                .toList();
        assertEquals(1, restarted.size(), restarted::toString);
        assertEquals(List.of("node1", "node2", "node3"), hearth.kubectl().healthyServers());
        assertFalse(hearth.kubectl().run("get", "nodes").contains("NotReady"));
    }

    /** Reads the state of every node. Fails if k3s is not running on one of them. */
    private static Map<String, K3sState> readK3sStates() {
        Map<String, K3sState> states = new TreeMap<>();
        for (String node : NODES) {
            states.put(node, readK3sState(node, NODES.indexOf(node) < 3 ? "k3s" : "k3s-agent"));
        }
        return states;
    }

    private static K3sState readK3sState(String node, String unit) {
        String properties = Lab.ssh(node, "systemctl show -p ActiveState -p InvocationID " + unit);
        assertTrue(properties.contains("ActiveState=active"), node + ": " + properties);
        return new K3sState(Lab.ssh(node, "sha256sum /etc/rancher/k3s/config.yaml"), properties);
    }
}
