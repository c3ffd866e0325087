// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.changes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearth.domain.cluster.ClusterDrafts;
import dev.hearth.domain.cluster.ClusterSpec;
import dev.hearth.domain.problem.Field;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.engine.plan.Change;
import dev.hearth.engine.plan.StepId;
import dev.hearth.engine.run.Event;
import dev.hearth.text.BudgetText;
import dev.hearth.ui.Workbench.Prepared;
import dev.hearth.ui.kit.FakeWorkbench;
import dev.hearth.ui.kit.Samples;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class DryTest {
    private static final StepId CERTIFICATE = StepId.of(BudgetText.STEP);

    @Test
    void changesStandInThePlansOrderWhoeverWasLookedAtFirst() throws Exception {
        Prepared prepared = new FakeWorkbench()
                .prepare(
                        Optional.ofNullable(ClusterDrafts.check(Samples.draft()).spec())
                                .orElseThrow());
        Dry dry = Dry.begin();
        for (String step : List.of(
                "kube-vip", "node3/config", "node2/join-server", "node2/config", "node2/upload-k3s", "kubeconfig")) {
            String place =
                    step.startsWith("node") ? step.substring(0, 5) : step.equals("kubeconfig") ? "desktop" : "cluster";
            dry = dry.with(
                    new Event.StepWouldAct(
                            StepId.of(step), "absent", List.of(new Change(Change.Verb.WRITE, step, place)), false),
                    prepared);
        }
        assertEquals(
                List.of("desktop", "node2", "node3", "cluster"),
                List.copyOf(dry.changes().keySet()));
        assertEquals(
                List.of("k3s", "join"), List.copyOf(dry.changes().get("node2").keySet()));
        assertEquals(
                List.of("node2/upload-k3s", "node2/config"),
                dry.changes().get("node2").get("k3s").stream()
                        .map(Change::subject)
                        .toList());
    }

    @Test
    void aNodeThatHasSomethingOfThePlanSaysThatItWasBegun() throws Exception {
        Prepared prepared = new FakeWorkbench()
                .prepare(
                        Optional.ofNullable(ClusterDrafts.check(Samples.draft()).spec())
                                .orElseThrow());
        Dry fresh = Dry.begin()
                .with(new Event.StepSatisfied(StepId.of("node2/connect"), ""), prepared)
                .with(new Event.StepSatisfied(StepId.of("desktop/download-k3s"), ""), prepared);
        assertFalse(fresh.begun());
        assertTrue(fresh.with(new Event.StepSatisfied(StepId.of("node2/install"), ""), prepared)
                .begun());
    }

    @Test
    void aMachineThatLostWhatWasBegunOnItIsAnotherOne() throws Exception {
        Prepared prepared = new FakeWorkbench()
                .prepare(
                        Optional.ofNullable(ClusterDrafts.check(Samples.draft()).spec())
                                .orElseThrow());
        Map<StepId, String> before = new java.util.HashMap<>();
        prepared.spec()
                .nodes()
                .forEach(node -> before.put(
                        StepId.of(node.name() + "/connect"),
                        "ssh " + node.access().destination()));
        Dry bare = Dry.begin()
                .with(new Event.StepSatisfied(StepId.of("node2/connect"), "ssh admin@192.168.1.12"), prepared);
        assertTrue(new Continued(before, Optional.empty()).on(prepared.spec()), "before anybody has looked");
        assertTrue(new Continued(before, Optional.of(bare)).on(prepared.spec()));
        assertFalse(new Continued(Map.of(), Optional.of(bare)).on(prepared.spec()));
        before.put(StepId.of("node2/install"), "");
        assertFalse(new Continued(before, Optional.of(bare)).on(prepared.spec()));
        assertTrue(new Continued(
                        before,
                        Optional.of(bare.with(new Event.StepSatisfied(StepId.of("node2/config"), ""), prepared)))
                .on(prepared.spec()));
    }

    @Test
    void aSecretThatIsMissingIsAtItsField() throws Exception {
        Prepared prepared = new FakeWorkbench()
                .prepare(
                        Optional.ofNullable(ClusterDrafts.check(Samples.draft()).spec())
                                .orElseThrow());
        Problem passphrase = Problem.blocking(ProblemCode.SSH_PASSPHRASE_MISSING, Map.of("path", "~/.ssh/id_ed25519"));
        Dry dry = Dry.begin()
                .with(new Event.StepFailed(StepId.of("node2/connect"), passphrase), prepared)
                .with(new Event.StepFailed(StepId.of("kube-vip"), passphrase), prepared);
        assertEquals(
                List.of(Field.of("ssh.passphrase"), Field.of("git.passphrase")),
                dry.problems().stream().map(Problem::field).toList());
    }

    @Test
    void whatIsRightSaysWhatWasSeenAndWhatIsToBeDoneDoesNot() throws Exception {
        ClusterSpec spec =
                Optional.ofNullable(ClusterDrafts.check(Samples.draft()).spec()).orElseThrow();
        Prepared prepared = new FakeWorkbench().prepare(spec);
        assertEquals(
                Optional.of("until 2027-01-01"),
                Dry.begin()
                        .with(new Event.StepSatisfied(CERTIFICATE, "until 2027-01-01"), prepared)
                        .evidence(BudgetText.STEP));
        assertEquals(
                Optional.empty(),
                Dry.begin()
                        .with(new Event.StepWouldAct(CERTIFICATE, "absent", List.of(), false), prepared)
                        .evidence(BudgetText.STEP));
    }
}
