// SPDX-License-Identifier: Apache-2.0
package dev.hearth.lab;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/**
 * Injects kills, power cuts and network outages at random moments. {@code -Dhearth.troubles=N} sets the number of
 * faults, and {@code -Dhearth.seed=N} repeats the same delays. The tests run in order, each on the state that the
 * previous one left.
 */
@Tag("lab")
@ExtendWith(SaveNodeLogs.class)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class TroubleLabTest {
    private static final int FAULTS = Integer.getInteger("hearth.troubles", 3);
    private static final List<Integer> OUTAGE_SECONDS = List.of(5, 30, 120);
    private static final List<String> NODES = List.of("node1", "node2", "node3");
    private static final long SEED = Long.getLong("hearth.seed", System.nanoTime());
    private static final Random RANDOM = new Random(SEED);

    @TempDir
    static Path directory;

    private static HearthCli hearth;
    private static Kubectl kubectl;

    @BeforeAll
    static void startWithTwoNodes() throws IOException {
        System.out.println("lab: -Dhearth.seed=" + SEED);
        hearth = HearthCli.in(directory);
        kubectl = hearth.kubectl();
        resetLab(2);
    }

    @Test
    @Order(1)
    void resumesAfterBeingKilledAtRandomMoments() throws Exception {
        int kills = 0;
        while (kills < FAULTS) {
            RunningCommand apply = hearth.start("apply");
            if (apply.exitsWithin(5_000L + RANDOM.nextInt(20_000))) {
                apply.awaitExit().assertSuccess();
                assertConverges("after " + kills + " kills");
                resetLab(2);
            } else {
                apply.kill();
                kills++;
            }
        }
        assertConverges("after the last kill");
    }

    @Test
    @Order(2)
    void addsThirdServerWithoutRestartingAnything() {
        Lab.run("up", "3");
        ServiceAndPodStartTimes before = ServiceAndPodStartTimes.of(kubectl, "node1", "node2");
        hearth.run("add-node", "--name", "node3", "--host", "192.168.5.13")
                .assertSuccess()
                .report("add a third server");
        before.assertNotRestarted(ServiceAndPodStartTimes.of(kubectl, "node1", "node2"));
    }

    @Test
    @Order(3)
    void apiStaysReachableWhenAnyOneServerLosesPower() {
        for (String node : NODES) {
            Lab.run("cut", node);
            Lab.report(
                    "API reachable after cutting " + node,
                    Lab.await("the API server without " + node, () -> Lab.isApiReachable(Lab.VIP)));
            Lab.run("boot", node);
            kubectl.awaitHealthyServers(3);
        }
    }

    /**
     * First one server loses the VIP from its TLS SANs and re-enables ServiceLB. Then another is replaced by an empty
     * machine.
     */
    @Test
    @Order(4)
    void repairsDriftAndReplacedServerWithoutTouchingUserObjects() {
        kubectl.run("create", "namespace", "user");
        kubectl.run("-n", "user", "create", "configmap", "kept", "--from-literal=a=b");
        String userObject = kubectl.run("-n", "user", "get", "configmap", "kept", "-o", "yaml");

        Lab.ssh(
                "node2",
                "sed -i 's/^.*192.168.5.200.*$//; /servicelb/d' /etc/rancher/k3s/config.yaml"
                        + " && systemctl restart k3s");
        kubectl.awaitHealthyServers(3);
        assertRepairs();

        Lab.run("replace", "node3");
        kubectl.awaitHealthyServers(2);
        hearth.run("repair").assertExitCode(3).assertOutputContains("ssh-host-key-changed");
        assertRepairs("--host-key", "node3=" + Lab.hostKey("node3"));
        assertEquals(userObject, kubectl.run("-n", "user", "get", "configmap", "kept", "-o", "yaml"));
    }

    @Test
    @Order(5)
    void resumesAfterPowerCutsAndNetworkOutages() throws Exception {
        resetLab(3);
        String lastOutput = "";
        int faults = 0;
        while (faults < FAULTS) {
            int faultsBefore = faults;
            RunningCommand apply = hearth.start("apply");
            while (faults < FAULTS && !apply.exitsWithin(5_000L + RANDOM.nextInt(40_000))) {
                injectFault(faults++);
            }
            CommandResult result = apply.awaitExit();
            lastOutput = result.output();
            Lab.await(
                    "all nodes to be running", () -> Lab.run("status").lines().allMatch(line -> line.endsWith(" up")));
            assertTrue(result.exitCode() == 0 || faults > faultsBefore, result.output());
            if (result.exitCode() == 0 && faults < FAULTS) {
                assertConverges("after " + faults + " faults");
                resetLab(3);
            }
        }
        assertConverges(lastOutput);
    }

    /**
     * The second server gets the longest outage, because once it is a voting etcd member, the first server has no
     * quorum without it.
     */
    @Test
    @Order(6)
    void networkOutageDuringJoinNeedsAtMostOneMoreRun() throws Exception {
        resetLab(4);
        int servers = 1;
        for (int seconds : OUTAGE_SECONDS.reversed()) {
            hearth.plan().writeControlPlane(++servers);
            String node = "node" + servers;
            RunningCommand apply = hearth.start("apply");
            assertTrue(apply.awaitStep(node + "/join-server"), apply::output);
            assertFalse(apply.exitsWithin(RANDOM.nextInt(8_000)), "the join finished before the outage began");
            unplug(node, seconds);
            CommandResult result = apply.awaitExit();
            System.out.println("lab: failures during the join: " + result.failureCodes());
            assertConverges(result.output());
            assertEquals(servers, kubectl.healthyServers().size());
        }
    }

    @Test
    @Order(7)
    void reportsPowerCutDuringJoinAsStallAndContinuesAfterBoot() throws Exception {
        resetLab(3);
        RunningCommand apply = hearth.start("apply");
        assertTrue(apply.awaitStep("node3/join-server"), apply::output);
        assertFalse(apply.exitsWithin(2_000), "the join finished before the power cut");
        Lab.run("cut", "node3");
        try {
            Lab.report(
                    "stall reported after a power cut",
                    Lab.await(
                            "the stall",
                            () -> apply.output()
                                    .lines()
                                    .anyMatch(line -> line.contains("node3/join-server")
                                            && line.contains("\"suspect\"")
                                            && line.matches(".*\"ssh-(unreachable|connection-lost)\".*"))));
        } finally {
            Lab.run("boot", "node3");
        }
        assertConverges(apply.awaitExit().output());
    }

    private static void resetLab(int nodes) throws IOException {
        Lab.resetNodes(nodes);
        hearth.forgetHostKeys();
        hearth.plan().writeControlPlane(nodes);
    }

    /** Cycles through five faults: a power cut of all nodes, a network outage, and a power cut of each single node. */
    private static void injectFault(int number) throws InterruptedException {
        switch (number % 5) {
            case 0 -> powerCycle(NODES);
            case 1 ->
                unplug(
                        NODES.get(RANDOM.nextInt(NODES.size())),
                        OUTAGE_SECONDS.get(RANDOM.nextInt(OUTAGE_SECONDS.size())));
            default -> powerCycle(List.of(NODES.get(number % 5 - 2)));
        }
    }

    private static void powerCycle(List<String> nodes) {
        System.out.println("lab: cutting the power of " + nodes);
        nodes.forEach(node -> Lab.run("cut", node));
        nodes.forEach(node -> Lab.run("boot", node));
    }

    private static void unplug(String node, int seconds) throws InterruptedException {
        System.out.println("lab: unplugging " + node + " for " + seconds + " s");
        Lab.run("unplug", node);
        TimeUnit.SECONDS.sleep(seconds);
        Lab.run("plug", node);
    }

    /** Asserts that one more apply succeeds and the next changes nothing. */
    private static void assertConverges(String context) {
        try {
            hearth.run("apply").assertSuccess();
            hearth.run("apply").assertNoChanges();
        } catch (AssertionError e) {
            throw new AssertionError("The cluster did not converge. Context: " + context, e);
        }
    }

    private static void assertRepairs(String... options) {
        CommandResult result = hearth.run("repair", options).assertSuccess();
        assertFalse(result.changedSteps().isEmpty(), result.output());
        assertEquals(NODES, kubectl.healthyServers());
        assertEquals(
                "",
                kubectl.run(
                        "-n",
                        "kube-system",
                        "get",
                        "daemonsets",
                        "-l",
                        "svccontroller.k3s.cattle.io/svcname",
                        "-o",
                        "name"));
        hearth.run("status", "--steps").assertSuccess();
    }
}
