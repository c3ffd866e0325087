// SPDX-License-Identifier: Apache-2.0
package dev.hearth.lab;

import static org.junit.jupiter.api.Assertions.assertEquals;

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
 * What a third server's join costs by Hearth and by hand: on one cluster, in turns, a fresh machine each time. Prints
 * figures and asserts none of them. {@code -Dhearth.joins=10} for more of each.
 */
@Tag("lab")
@ExtendWith(KeepNodeLogs.class)
class JoinLabTest {
    private static final int JOINS = Integer.getInteger("hearth.joins", 2);
    /**
     * The lab's k3s promotes learners and names voters at this beat: a join that always began at the same point of it
     * would be lucky every time, or never.
     */
    private static final int BEAT_MILLIS = 5_000;

    private static final List<String> OTHERS = List.of("node1", "node2");

    private final Seconds byHand = new Seconds();
    private final Seconds run = new Seconds();
    private final Seconds command = new Seconds();

    @TempDir
    private Path folder;

    @Test
    void aThirdServerJoinsByHearthAndByHandInTurns() throws Exception {
        Lab.fresh(3);
        HearthAtDesk hearth = new HearthAtDesk(folder);
        String releases = "releases: " + Lab.STATE.resolve("mirror/releases-upstream.yaml");
        hearth.plan(2, releases);
        HearthAtDesk.Ended built = hearth.run("apply");
        assertEquals(0, built.exitCode(), built.output());
        for (int turn = 0; turn < 2 * JOINS; turn++) {
            Starts before = Starts.of(hearth.kubeconfig(), OTHERS);
            TimeUnit.MILLISECONDS.sleep((long) turn / 2 * BEAT_MILLIS / JOINS);
            // ABBA: a machine that gets slower or faster favours neither
            if (turn % 4 == 0 || turn % 4 == 3) {
                byHand.add(ByHand.join(hearth.kubeconfig()));
            } else {
                hearth.plan(2, releases);
                byHearth(hearth);
                before.stillIn(Starts.of(hearth.kubeconfig(), OTHERS));
            }
            leave(hearth.kubeconfig());
        }
        System.out.println("lab: a join by hand: " + byHand);
        System.out.println("lab: the run of add-node: " + run.against(byHand));
        System.out.println("lab: add-node with its start, checks and review: " + command.against(byHand));
    }

    private void byHearth(HearthAtDesk hearth) throws Exception {
        HearthAtDesk.Ended ended = hearth.run(
                "add-node", "--name", "node3", "--host", "192.168.5.13", "--host-key", "node3=" + Lab.hostKey("node3"));
        assertEquals(0, ended.exitCode(), ended.output());
        run.add(ended.secondsOfRun());
        command.add(ended.seconds());
        System.out.println("lab:   " + ended.slowest(5));
    }

    /** Two servers as before, and an empty third machine. */
    private static void leave(Path kubeconfig) {
        Lab.lab(
                "ssh",
                "node3",
                "mkdir -p /run/systemd/system/k3s.service.d; printf '[Service]\\nRestart=no\\n' > /run/systemd/system/k3s.service.d/once.conf; systemctl daemon-reload");
        Lab.kubectl(kubeconfig, "delete", "node", "node3");
        Lab.wipe("node3");
        Lab.kubectl(
                kubeconfig, "-n", "kube-system", "delete", "secret", "node3.node-password.k3s", "--ignore-not-found");
        Lab.kubectl(kubeconfig, "delete", "pods", "-A", "--field-selector=spec.nodeName=node3", "--force");
    }

    private static final class Seconds {
        private final List<Double> all = new ArrayList<>();

        void add(double seconds) {
            all.add(seconds);
        }

        double median() {
            List<Double> sorted = all.stream().sorted().toList();
            return (sorted.get((all.size() - 1) / 2) + sorted.get(all.size() / 2)) / 2;
        }

        double mean() {
            return all.stream().mapToDouble(each -> each).average().orElseThrow();
        }

        String against(Seconds other) {
            return String.format(
                    Locale.ROOT,
                    "%.2f times by medians, %.2f by means; %s",
                    median() / other.median(),
                    mean() / other.mean(),
                    this);
        }

        @Override
        public String toString() {
            return String.format(
                    Locale.ROOT,
                    "median %.1f s of %s",
                    median(),
                    all.stream()
                            .map(each -> String.format(Locale.ROOT, "%.1f", each))
                            .toList());
        }
    }
}
