// SPDX-License-Identifier: Apache-2.0
package dev.hearth.lab;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/**
 * Benchmarks joining a third server with Hearth against joining it manually: alternately, on one cluster, with an empty
 * node each time. The times are printed, not asserted. {@code -Dhearth.joins=N} sets the number of joins per method.
 */
@Tag("lab")
@ExtendWith(SaveNodeLogs.class)
class JoinLabTest {
    private static final int JOINS = Integer.getInteger("hearth.joins", 2);
    /**
     * The offline lab's substitute for k3s promotes etcd learners at this interval. The start times of the joins are
     * spread across the interval, because starting at the same point in it every time would bias the result.
     */
    private static final int PROMOTION_INTERVAL_MILLIS = 5_000;

    private final Samples manual = new Samples();
    private final Samples hearthRun = new Samples();
    private final Samples hearthCommand = new Samples();

    @Test
    void comparesAddNodeWithManualJoin(@TempDir Path directory) throws Exception {
        Lab.requireOffline("the k3s installer that the manual join uses");
        Lab.resetNodes(3);
        HearthCli hearth = HearthCli.in(directory);
        Kubectl kubectl = hearth.kubectl();
        hearth.plan().writeControlPlane(2);
        hearth.run("apply").assertSuccess();
        for (int turn = 0; turn < 2 * JOINS; turn++) {
            ServiceAndPodStartTimes before = ServiceAndPodStartTimes.of(kubectl, "node1", "node2");
            TimeUnit.MILLISECONDS.sleep((long) turn / 2 * PROMOTION_INTERVAL_MILLIS / JOINS);
            // Alternate the two methods in ABBA order, so that a host that gradually slows down or speeds up favors
            // neither.
            if (turn % 4 == 0 || turn % 4 == 3) {
                manual.add(ManualK3sInstall.joinThirdServer(kubectl.kubeconfig()));
            } else {
                joinWithHearth(hearth);
                before.assertNotRestarted(ServiceAndPodStartTimes.of(kubectl, "node1", "node2"));
            }
            removeThirdServer(kubectl);
        }
        System.out.println("lab: manual join: " + manual);
        System.out.println("lab: add-node, run only: " + hearthRun.relativeTo(manual));
        System.out.println("lab: add-node, with startup, checks and review: " + hearthCommand.relativeTo(manual));
    }

    private void joinWithHearth(HearthCli hearth) throws IOException {
        hearth.plan().writeControlPlane(2);
        CommandResult result = hearth.run(
                        "add-node",
                        "--name",
                        "node3",
                        "--host",
                        "192.168.5.13",
                        "--host-key",
                        "node3=" + Lab.hostKey("node3"))
                .assertSuccess();
        hearthRun.add(result.runSeconds());
        hearthCommand.add(result.seconds());
        result.report("add-node");
    }

    /** Returns the lab to two servers and an empty third node. */
    private static void removeThirdServer(Kubectl kubectl) {
        Lab.ssh("node3", """
                mkdir -p /run/systemd/system/k3s.service.d
                printf '[Service]\\nRestart=no\\n' > /run/systemd/system/k3s.service.d/once.conf
                systemctl daemon-reload
                """);
        kubectl.run("delete", "node", "node3");
        Lab.run("replace", "node3");
        kubectl.run("-n", "kube-system", "delete", "secret", "node3.node-password.k3s", "--ignore-not-found");
        kubectl.run("delete", "pods", "-A", "--field-selector=spec.nodeName=node3", "--force");
    }

    private static final class Samples {
        private final List<Double> seconds = new ArrayList<>();

        void add(double sample) {
            seconds.add(sample);
        }

        double median() {
            List<Double> sorted = seconds.stream().sorted().toList();
            return (sorted.get((sorted.size() - 1) / 2) + sorted.get(sorted.size() / 2)) / 2;
        }

        double mean() {
            return seconds.stream().mapToDouble(sample -> sample).average().orElseThrow();
        }

        String relativeTo(Samples baseline) {
            return String.format(
                    Locale.ROOT,
                    "ratio of medians %.2f, of means %.2f; %s",
                    median() / baseline.median(),
                    mean() / baseline.mean(),
                    this);
        }

        @Override
        public String toString() {
            return String.format(
                    Locale.ROOT,
                    "median %.1f s of %s",
                    median(),
                    seconds.stream()
                            .map(sample -> String.format(Locale.ROOT, "%.1f", sample))
                            .toList());
        }
    }
}
