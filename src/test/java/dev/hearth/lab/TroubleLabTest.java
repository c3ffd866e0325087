// SPDX-License-Identifier: Apache-2.0
package dev.hearth.lab;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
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
 * What happens at homes, at moments that nobody chose, on real machines. {@code -Dhearth.troubles=50} for more of them,
 * {@code -Dhearth.seed=N} for the same moments again. Each part begins where the last ended.
 */
@Tag("lab")
@ExtendWith(KeepNodeLogs.class)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class TroubleLabTest {
    private static final int TROUBLES = Integer.getInteger("hearth.troubles", 3);
    /** Seconds without a cable. */
    private static final List<Integer> UNPLUGGED = List.of(5, 30, 120);

    private static final String UPSTREAM = "releases: " + Lab.STATE.resolve("mirror/releases-upstream.yaml");
    private static final long SEED = Long.getLong("hearth.seed", System.nanoTime());
    private static final Random RANDOM = new Random(SEED);

    @TempDir
    static Path folder;

    private static HearthAtDesk hearth;

    @BeforeAll
    static void twoMachines() throws IOException {
        System.out.println("lab: -Dhearth.seed=" + SEED);
        hearth = new HearthAtDesk(folder);
        fresh(2);
    }

    /** New machines have new keys. */
    private static void fresh(int nodes) throws IOException {
        Lab.fresh(nodes);
        Files.deleteIfExists(folder.resolve("config/hearth/known_hosts"));
        hearth.plan(nodes, UPSTREAM);
    }

    @Test
    @Order(1)
    void killedAtAnyMomentItGoesOn() throws Exception {
        Path output = folder.resolve("killed.log");
        for (int killed = 0; killed < TROUBLES; ) {
            Process process = hearth.start("apply", output);
            if (process.waitFor(5_000 + RANDOM.nextInt(20_000), TimeUnit.MILLISECONDS)) {
                assertEquals(0, process.exitValue(), Files.readString(output));
                ready("after " + killed + " kills");
                fresh(2);
            } else {
                process.destroyForcibly().waitFor();
                killed++;
            }
        }
        ready("after the last kill");
    }

    @Test
    @Order(2)
    void aThirdServerRestartsNothingElsewhere() throws Exception {
        Lab.lab("up", "3");
        Starts before = Starts.of(hearth.kubeconfig(), List.of("node1", "node2"));
        HearthAtDesk.Ended ended = hearth.run("add-node", "--name", "node3", "--host", "192.168.5.13");
        assertEquals(0, ended.exitCode(), ended.output());
        System.out.printf("lab: the third server joined, checks and all: %.1f s%n", ended.seconds());
        before.stillIn(Starts.of(hearth.kubeconfig(), List.of("node1", "node2")));
    }

    @Test
    @Order(3)
    void whicheverLosesItsPowerTheSharedAddressAnswers() {
        for (String node : List.of("node1", "node2", "node3")) {
            Lab.lab("cut", node);
            System.out.printf(
                    "lab: the API answers %.1f s after %s was cut%n",
                    Lab.until("the API without " + node, TroubleLabTest::answers), node);
            Lab.lab("boot", node);
            Lab.until(node + " back", () -> voters() == 3);
        }
    }

    /**
     * A name is taken out of the certificate, ServiceLB comes back on one server, and a dead server's machine is
     * another one.
     */
    @Test
    @Order(4)
    void whatHandsAndAgeDidIsRepairedAndTheirOwnObjectsStay() throws Exception {
        kubectl("create", "namespace", "own");
        kubectl("-n", "own", "create", "configmap", "kept", "--from-literal=a=b");
        String own = kubectl("-n", "own", "get", "configmap", "kept", "-o", "yaml");
        Lab.lab(
                "ssh",
                "node2",
                "sed -i 's/^.*192.168.5.200.*$//; /servicelb/d' /etc/rancher/k3s/config.yaml && systemctl restart k3s");
        Lab.until("node2 back", () -> voters() == 3);
        repaired();
        Lab.wipe("node3");
        Lab.until("node3 seen as gone", () -> voters() == 2);
        HearthAtDesk.Ended refused = hearth.run("repair");
        assertEquals(3, refused.exitCode(), () -> "another key than before is nobody's word: " + refused.output());
        assertTrue(refused.output().contains("ssh-host-key-changed"), refused.output());
        repaired("--host-key", "node3=" + Lab.hostKey("node3"));
        assertEquals(own, kubectl("-n", "own", "get", "configmap", "kept", "-o", "yaml"));
    }

    @Test
    @Order(5)
    void withoutPowerOrCableItGoesOnWhenTheyAreBack() throws Exception {
        Path output = folder.resolve("trouble.log");
        fresh(3);
        for (int troubles = 0; troubles < TROUBLES; ) {
            int before = troubles;
            Process process = hearth.start("apply", output);
            while (troubles < TROUBLES && !process.waitFor(5_000 + RANDOM.nextInt(40_000), TimeUnit.MILLISECONDS)) {
                System.out.println("lab: " + trouble(troubles++));
            }
            assertTrue(process.waitFor(Lab.HANGS.toSeconds(), TimeUnit.SECONDS), () -> "it hangs: " + output);
            Lab.until("SSH again", () -> Lab.lab("status").lines().allMatch(line -> line.endsWith(" up")));
            assertTrue(process.exitValue() == 0 || troubles > before, Files.readString(output));
            if (process.exitValue() == 0 && troubles < TROUBLES) {
                ready("after " + troubles + " troubles");
                fresh(3);
            }
        }
        ready(Files.readString(output));
    }

    /** The longest for the second server: once it votes, the first one has no quorum without it. */
    @Test
    @Order(6)
    void aCableThatIsPulledInAJoinCostsAnotherRunAtMost() throws Exception {
        Path output = folder.resolve("cable.log");
        fresh(4);
        int servers = 1;
        for (int seconds : UNPLUGGED.reversed()) {
            hearth.plan(++servers, UPSTREAM);
            String node = "node" + servers;
            Process process = hearth.start("apply", output);
            assertTrue(HearthAtDesk.comesTo(node + "/join-server", process, output), Files.readString(output));
            assertFalse(
                    process.waitFor(RANDOM.nextInt(8_000), TimeUnit.MILLISECONDS),
                    "the join was over before the cable was pulled");
            String trouble = unplugged(node, seconds);
            HearthAtDesk.Ended ended = HearthAtDesk.ended("apply", process, output);
            System.out.println("lab: " + trouble + " in its join; failures: " + ended.failures());
            ready(ended.output());
            assertEquals(servers, voters());
        }
    }

    private static String unplugged(String node, int seconds) throws InterruptedException {
        Lab.lab("unplug", node);
        TimeUnit.SECONDS.sleep(seconds);
        Lab.lab("plug", node);
        return node + " had no cable for " + seconds + " s";
    }

    /** Five kinds, one after the other, so that fifty troubles are ten of each. */
    private static String trouble(int number) throws InterruptedException {
        List<String> all = List.of("node1", "node2", "node3");
        if (number % 5 == 0) {
            all.forEach(node -> Lab.lab("cut", node));
            all.forEach(node -> Lab.lab("boot", node));
            return "all three lost their power";
        } else if (number % 5 == 1) {
            return unplugged(all.get(RANDOM.nextInt(all.size())), UNPLUGGED.get(RANDOM.nextInt(UNPLUGGED.size())));
        }
        String one = all.get(number % 5 - 2);
        Lab.lab("cut", one);
        Lab.lab("boot", one);
        return one + " lost its power";
    }

    /** Run again, all is done; and once more, nothing is left to do. */
    private static void ready(String before) throws Exception {
        HearthAtDesk.Ended ended = hearth.run("apply");
        assertEquals(0, ended.exitCode(), () -> before + "\n\n" + ended.output());
        HearthAtDesk.Ended again = hearth.run("apply");
        assertEquals(0, again.exitCode(), again.output());
        assertEquals(List.of(), again.acted(), before);
    }

    private static void repaired(String... more) throws Exception {
        HearthAtDesk.Ended ended = hearth.run("repair", more);
        assertEquals(0, ended.exitCode(), ended.output());
        List<String> steps = new ArrayList<>(ended.acted());
        assertTrue(!steps.isEmpty(), ended.output());
        assertEquals(3, voters());
        assertEquals(
                "",
                kubectl(
                        "-n",
                        "kube-system",
                        "get",
                        "daemonsets",
                        "-l",
                        "svccontroller.k3s.cattle.io/svcname",
                        "-o",
                        "name"));
        assertEquals(0, hearth.run("status", "--steps").exitCode());
    }

    private static boolean answers() {
        return Lab.pings("192.168.5.200");
    }

    private static String kubectl(String... words) {
        return Lab.kubectl(hearth.kubeconfig(), words);
    }

    private static long voters() {
        try {
            return kubectl(
                            "get",
                            "nodes",
                            "-o",
                            "jsonpath={range .items[*]}{.status.conditions[?(@.type=='Ready')].status}{.status.conditions[?(@.type=='EtcdIsVoter')].status}{'\\n'}{end}")
                    .lines()
                    .filter("TrueTrue"::equals)
                    .count();
        } catch (AssertionError unreachable) {
            return -1;
        }
    }
}
