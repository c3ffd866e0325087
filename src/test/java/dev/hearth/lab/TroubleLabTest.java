// SPDX-License-Identifier: Apache-2.0
package dev.hearth.lab;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/**
 * Injects kills, power cuts and network outages at random moments. {@code -Dhearth.troubles=N} sets the number of
 * faults in a build, and {@code -Dhearth.seed=N} repeats the same delays.
 */
@Tag("lab")
@ExtendWith(SaveNodeLogs.class)
class TroubleLabTest {
    private static final int FAULTS = Integer.getInteger("hearth.troubles", 4);
    private static final List<Integer> OUTAGE_SECONDS = List.of(5, 30, 120);
    private static final List<String> NODES = List.of("node1", "node2", "node3");
    private static final long SEED = Long.getLong("hearth.seed", System.nanoTime());
    private static final Random RANDOM = new Random(SEED);

    private HearthCli hearth;

    @BeforeEach
    void createCli(@TempDir Path directory) throws IOException {
        System.out.println("lab: -Dhearth.seed=" + SEED);
        hearth = HearthCli.in(directory);
    }

    @Test
    void resumesAfterPowerCutsKillsAndNetworkOutages() throws Exception {
        resetLab(3);
        String lastOutput = "";
        int faults = 0;
        while (faults < FAULTS) {
            int faultsBefore = faults;
            RunningCommand apply = hearth.start("apply");
            while (faults < FAULTS && !apply.exitsWithin(5_000L + RANDOM.nextInt(40_000))) {
                injectFault(faults++, apply);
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

    @Test
    void joinsSurviveNetworkOutageAndPowerCut() throws Exception {
        resetLab(3);
        unplugSecondServerDuringJoin();
        cutThirdServerDuringJoin();
        hearth.kubectl().awaitHealthyServers(3);
    }

    /** Once the second server is a voting etcd member, the first has no quorum without it. */
    private void unplugSecondServerDuringJoin() throws Exception {
        hearth.plan().writeControlPlane(2);
        RunningCommand apply = hearth.start("apply");
        assertTrue(apply.awaitStep("node2/join-server"), apply::output);
        assertFalse(apply.exitsWithin(RANDOM.nextInt(8_000)), "the join finished before the outage began");
        unplug("node2", OUTAGE_SECONDS.getLast());
        CommandResult result = apply.awaitExit();
        System.out.println("lab: failures during the join: " + result.failureCodes());
        assertConverges(result.output());
    }

    /** The run must report the stall, and continue when the node is back. */
    private void cutThirdServerDuringJoin() throws Exception {
        hearth.plan().writeControlPlane(3);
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

    private void resetLab(int nodes) throws IOException {
        Lab.resetNodes(nodes);
        hearth.forgetHostKeys();
        hearth.plan().writeControlPlane(nodes);
    }

    /** Cycles through a power cut of all nodes, a kill, a network outage, and a power cut of each single node. */
    private static void injectFault(int number, RunningCommand apply) throws InterruptedException {
        switch (number % 6) {
            case 0 -> powerCycle(NODES);
            case 1 -> apply.kill();
            case 2 ->
                unplug(
                        NODES.get(RANDOM.nextInt(NODES.size())),
                        OUTAGE_SECONDS.get(RANDOM.nextInt(OUTAGE_SECONDS.size())));
            default -> powerCycle(List.of(NODES.get(number % 6 - 3)));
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
    private void assertConverges(String context) {
        try {
            hearth.run("apply").assertSuccess();
            hearth.run("apply").assertNoChanges();
        } catch (AssertionError e) {
            throw new AssertionError("The cluster did not converge. Context: " + context, e);
        }
    }
}
