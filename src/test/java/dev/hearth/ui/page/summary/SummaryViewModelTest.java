// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.summary;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearth.application.run.OperationType;
import dev.hearth.domain.cluster.ClusterDraft;
import dev.hearth.domain.cluster.ValidationResult;
import dev.hearth.domain.kubernetes.KubernetesNode;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.engine.plan.StepId;
import dev.hearth.engine.state.JournalEntry;
import dev.hearth.engine.state.RunEvent;
import dev.hearth.i18n.Texts;
import dev.hearth.port.NodeWatch;
import dev.hearth.ui.access.AccessViewModel.MergeState;
import dev.hearth.ui.draft.DraftModel;
import dev.hearth.ui.members.ClusterMember;
import dev.hearth.ui.page.run.ScriptedRun;
import dev.hearth.ui.window.ViewModelFactory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class SummaryViewModelTest {
    private final Texts texts = Texts.forLocale(Locale.ENGLISH);
    private final FakeSummaryAdapters fake = new FakeSummaryAdapters();

    private SummaryViewModel open(ScriptedRun scenario) {
        scenario.draft.preparedProperty().set(Optional.of(scenario.prepared));
        scenario.draft.lastRunProperty().set(Optional.of(scenario.state()));
        return new ViewModelFactory(fake.adapters()).summary(scenario.draft, texts, Runnable::run, Runnable::run);
    }

    @Test
    void buildsSummaryFromEvidenceOfFinalSteps() {
        SummaryViewModel model = open(new ScriptedRun(3).runToSuccess());
        BuildSummary summary = model.summaryProperty().get().orElseThrow();
        assertTrue(summary.ready());

        assertEquals(
                "192.168.5.200 pong from node1",
                summary.observationOf(VerificationItem.API)
                        .orElseThrow()
                        .evidence()
                        .message()
                        .english());
        assertEquals(
                "3 Ready, 3 voters, VIP 192.168.5.200 on node1",
                summary.observationOf(VerificationItem.MEMBERS)
                        .orElseThrow()
                        .evidence()
                        .message()
                        .english());
        assertEquals(
                List.of("node1 True True", "node2 True True", "node3 True True"),
                summary.members().stream()
                        .map(member -> member.name() + " " + member.ready() + " " + member.etcdVoter())
                        .toList());
        assertEquals(
                texts.get("done.quorum.safe", Map.of("servers", "3", "tolerated", "1", "majority", "2")),
                model.quorumText(summary));
    }

    /** Creates a view model for a reopened cluster, with no run since. */
    private SummaryViewModel reopen(ScriptedRun scenario, List<JournalEntry> journal) {
        fake.journal = journal;
        fake.prepared = Optional.of(scenario.prepared);
        DraftModel draft =
                new DraftModel(any -> new ValidationResult(scenario.prepared.spec(), List.of()), ClusterDraft.empty());
        return new ViewModelFactory(fake.adapters()).summary(draft, texts, Runnable::run, Runnable::run);
    }

    @Test
    void loadsLastBuildOfReopenedCluster() {
        ScriptedRun scenario = new ScriptedRun(3).runToSuccess();
        List<JournalEntry> journal = new ArrayList<>(scenario.entries());
        // Add a later run of another operation, and an interrupted build.
        journal.add(new JournalEntry(
                9001,
                ScriptedRun.START.plusSeconds(90_000),
                new RunEvent.RunStarted("other", RunEvent.Mode.APPLY, List.of(StepId.of("node1/drain")))));
        journal.add(new JournalEntry(
                9002,
                ScriptedRun.START.plusSeconds(90_001),
                new RunEvent.RunEnded(RunEvent.Outcome.READY, Duration.ofSeconds(1))));
        journal.add(new JournalEntry(
                9003,
                ScriptedRun.START.plusSeconds(90_002),
                new RunEvent.RunStarted(
                        scenario.prepared.plan().fingerprint(),
                        RunEvent.Mode.APPLY,
                        List.of(VerificationItem.API.step(), VerificationItem.MEMBERS.step()))));
        SummaryViewModel model = reopen(scenario, journal);
        assertEquals(Optional.empty(), model.summaryProperty().get());
        model.onEnter();
        BuildSummary summary = model.summaryProperty().get().orElseThrow();
        assertTrue(summary.ready());
        assertEquals(
                "192.168.5.200 pong from node1",
                summary.observationOf(VerificationItem.API)
                        .orElseThrow()
                        .evidence()
                        .message()
                        .english());
        assertTrue(
                summary.observationOf(VerificationItem.API)
                        .orElseThrow()
                        .at()
                        .isBefore(ScriptedRun.START.plusSeconds(3600)),
                "the time is that of the verification, not of loading the journal");
        assertEquals(1, fake.watchers.size(), "the cluster's nodes are watched");
    }

    @Test
    void summarizesRemainingNodesAfterNodeRemoval() {
        ScriptedRun three = new ScriptedRun(3).runToSuccess();
        ScriptedRun two = new ScriptedRun(2);
        fake.journal = three.entries();
        fake.prepared = Optional.of(two.prepared);
        DraftModel draft = new DraftModel(
                candidate ->
                        new ValidationResult((candidate.name().isEmpty() ? three : two).prepared.spec(), List.of()),
                ClusterDraft.empty());
        draft.preparedProperty().set(Optional.of(three.prepared));
        draft.lastRunProperty().set(Optional.of(three.state()));
        SummaryViewModel model =
                new ViewModelFactory(fake.adapters()).summary(draft, texts, Runnable::run, Runnable::run);
        model.onRunEnded(three.prepared.withOperation(OperationType.REMOVAL), false);
        assertEquals(3, model.summaryProperty().get().orElseThrow().quorum().servers());
        draft.set(ClusterDraft.empty().withName("changed"));
        model.onRunEnded(three.prepared.withOperation(OperationType.REMOVAL), true);
        model.onEnter();
        assertEquals(2, model.summaryProperty().get().orElseThrow().quorum().servers());
    }

    @Test
    void clearsSummaryWhenAnotherClusterIsOpened() {
        ScriptedRun scenario = new ScriptedRun(3).runToSuccess();
        SummaryViewModel model = open(scenario);
        scenario.draft.open(ClusterDraft.empty().withName("other"));
        assertEquals(Optional.empty(), scenario.draft.spec(), "the other cluster's plan is incomplete");
        model.onEnter();
        assertEquals(Optional.empty(), model.summaryProperty().get());
        assertEquals(List.of(), fake.watchers);
    }

    @Test
    void hasNoSummaryWithoutRun() {
        SummaryViewModel model = reopen(new ScriptedRun(3), List.of());
        model.onEnter();
        assertEquals(Optional.empty(), model.summaryProperty().get());
        assertEquals(List.of(), fake.watchers);
    }

    @Test
    void doesNotReportUnverifiedItems() {
        BuildSummary summary =
                open(new ScriptedRun(3).runUntilJoins()).summaryProperty().get().orElseThrow();
        assertFalse(summary.ready());
        assertEquals(Optional.empty(), summary.observationOf(VerificationItem.MEMBERS));
        assertEquals(
                List.of(true, false, false),
                summary.members().stream().map(ClusterMember::isHealthy).toList());
        assertEquals("-", summary.members().getLast().ready());
    }

    @Test
    void watchesNodesWhilePageIsShown() {
        SummaryViewModel model = open(new ScriptedRun(3).runToSuccess());
        assertEquals(List.of(), fake.watchers);
        model.onEnter();
        assertEquals("", describeMembers(model));
        List<KubernetesNode> nodes =
                List.of(node("node1", "True", "True"), node("node2", "Unknown", "True"), node("spare", "True", "True"));
        fake.watchers.getFirst().accept(new NodeWatch.Snapshot(nodes, Optional.empty()));
        assertEquals(
                "node1 SERVER True True, node2 SERVER Unknown True, node3 SERVER - -, spare SERVER True True",
                describeMembers(model));
        fake.watchers.getFirst().accept(new NodeWatch.Snapshot(nodes.subList(0, 1), Optional.of(apiUnreachable())));
        assertEquals(
                "node1 SERVER True True, node2 SERVER - -, node3 SERVER - - silent since 2026-11-22T10:00:00Z",
                describeMembers(model));
        Consumer<NodeWatch.Snapshot> late = fake.watchers.getFirst();
        model.onLeave();
        assertEquals(List.of(), fake.watchers);
        late.accept(new NodeWatch.Snapshot(nodes, Optional.empty()));
        assertEquals("", describeMembers(model));
    }

    @Test
    void showsNodeStatesFromRunWhenApiServerNeverResponds() {
        SummaryViewModel model = open(new ScriptedRun(2).runToSuccess());
        model.onEnter();
        fake.watchers.getFirst().accept(new NodeWatch.Snapshot(List.of(), Optional.of(apiUnreachable())));
        assertEquals(
                "node1 SERVER True True, node2 SERVER True True silent since 2026-11-22T10:00:00Z",
                describeMembers(model));
    }

    @Test
    void doesNotWatchUnfinishedCluster() {
        open(new ScriptedRun(3).runUntilJoins()).onEnter();
        assertEquals(List.of(), fake.watchers);
    }

    private static String describeMembers(SummaryViewModel model) {
        return model.liveProperty()
                .getValue()
                .map(live -> live.members().stream()
                                .map(member -> member.name() + " " + member.role() + " " + member.ready() + " "
                                        + member.etcdVoter())
                                .collect(Collectors.joining(", "))
                        + live.unreachableSince()
                                .map(since -> " silent since " + since)
                                .orElse(""))
                .orElse("");
    }

    private static KubernetesNode node(String name, String ready, String voter) {
        return new KubernetesNode(
                name,
                Map.of("Ready", ready, "EtcdIsVoter", voter),
                List.of("192.168.5.19"),
                "v1.36.3+k3s1",
                Map.of("node-role.kubernetes.io/control-plane", "true"));
    }

    private static Problem apiUnreachable() {
        return Problem.blocking(ProblemCode.API_UNREACHABLE, Map.of("address", "192.168.5.200"));
    }

    @Test
    void quorumTextUsesActualServerCount() {
        for (int servers = 1; servers <= 5; servers++) {
            SummaryViewModel model = open(new ScriptedRun(servers).runToSuccess());
            String key = servers == 1 ? "done.quorum.one" : servers == 2 ? "done.quorum.two" : "done.quorum.safe";
            assertEquals(
                    texts.get(
                            key,
                            Map.of(
                                    "servers",
                                    "" + servers,
                                    "tolerated",
                                    "" + (servers - 1) / 2,
                                    "majority",
                                    "" + (servers / 2 + 1))),
                    model.quorumText(model.summaryProperty().get().orElseThrow()));
        }
    }

    @Test
    void mergeRequiresConfirmationAndKeepsBackup() {
        SummaryViewModel model = open(new ScriptedRun(3).runToSuccess());
        model.onEnter();
        assertEquals(MergeState.OFFERED, model.access().mergeStateProperty().getValue());
        model.access().merge();
        assertEquals(List.of(), fake.merged, "nothing is written before the user confirms");
        model.access().requestMerge();
        assertTrue(
                model.access().mergeQuestion().contains("/home/me/.kube/config"),
                model.access().mergeQuestion());
        model.access().cancelMerge();
        assertEquals(MergeState.OFFERED, model.access().mergeStateProperty().getValue());
        model.access().requestMerge();
        fake.addToDefaultKubeconfig("other");
        model.access().merge();
        assertEquals(List.of("homelab"), fake.merged);
        assertEquals(MergeState.DONE, model.access().mergeStateProperty().getValue());
        assertTrue(
                model.access().mergeMessageProperty().getValue().contains("config.before-hearth"),
                model.access().mergeMessageProperty().getValue());
    }

    @Test
    void doesNotOfferMergeWhenAlreadyMerged() {
        fake.addToDefaultKubeconfig("homelab");
        SummaryViewModel model = open(new ScriptedRun(3).runToSuccess());
        model.onEnter();
        assertEquals(MergeState.DONE, model.access().mergeStateProperty().getValue());
    }

    @Test
    void showsReasonForFailedMerge() {
        SummaryViewModel model = open(new ScriptedRun(3).runToSuccess());
        model.onEnter();
        model.access().requestMerge();
        fake.failure = Optional.of(
                Problem.blocking(ProblemCode.KUBECONFIG_UNREADABLE, Map.of("file", "/home/me/.kube/config")));
        model.access().merge();
        assertEquals(MergeState.FAILED, model.access().mergeStateProperty().getValue());
        assertTrue(
                model.access().mergeMessageProperty().getValue().contains("/home/me/.kube/config"),
                model.access().mergeMessageProperty().getValue());
        model.onLeave();
        model.onEnter();
        assertEquals(
                MergeState.OFFERED,
                model.access().mergeStateProperty().getValue(),
                "the merge is offered again, because the cause may have been fixed");
    }
}
