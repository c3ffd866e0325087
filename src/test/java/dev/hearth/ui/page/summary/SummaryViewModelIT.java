// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.summary;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearth.application.run.OperationType;
import dev.hearth.application.run.PreparedPlan;
import dev.hearth.domain.cluster.ClusterDraft;
import dev.hearth.domain.secret.Secret;
import dev.hearth.engine.plan.StepId;
import dev.hearth.engine.state.JournalEntry;
import dev.hearth.engine.state.RunEvent;
import dev.hearth.i18n.Texts;
import dev.hearth.port.KubeconfigStore;
import dev.hearth.simulator.fault.SimulatedFault;
import dev.hearth.ui.access.AccessViewModel;
import dev.hearth.ui.access.AccessViewModel.MergeState;
import dev.hearth.ui.draft.DraftModel;
import dev.hearth.ui.members.ClusterMember;
import dev.hearth.ui.members.ClusterNodeWatch;
import dev.hearth.ui.testing.FakeFxThread;
import dev.hearth.ui.testing.SimulatedCluster;
import dev.hearth.ui.window.ViewModelFactory;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class SummaryViewModelIT {
    private final Texts texts = Texts.forLocale(Locale.ENGLISH);
    private final FakeFxThread fx = new FakeFxThread();
    private SimulatedCluster cluster;
    private SummaryViewModel model;

    @AfterEach
    void close() {
        fx.close();
        cluster.close();
    }

    private void open(DraftModel draft) {
        model = fx.get(() -> new ViewModelFactory(cluster.adapters).summary(draft, texts, Runnable::run, fx));
        fx.run(model::onEnter);
    }

    private Optional<BuildSummary> summary() {
        return fx.get(() -> model.summaryProperty().get());
    }

    private Optional<ClusterNodeWatch.State> live() {
        return model.liveProperty().getValue();
    }

    private static List<String> readiness(List<ClusterMember> members) {
        return members.stream().map(ClusterMember::ready).toList();
    }

    private void awaitReadiness(String... expected) {
        fx.await(
                "the nodes are " + List.of(expected),
                () -> live().filter(state -> readiness(state.members()).equals(List.of(expected)))
                        .isPresent());
    }

    private void assertQuorumText(String key, int servers, int tolerated, int majority) {
        assertEquals(
                texts.get(key, Map.of("servers", "" + servers, "tolerated", "" + tolerated, "majority", "" + majority)),
                model.quorumText(summary().orElseThrow()));
    }

    @Test
    void summarizesBuildAndWatchesNodesWhilePageIsShown() throws Exception {
        cluster = SimulatedCluster.built(3);
        open(cluster.draft);
        BuildSummary summary = summary().orElseThrow();
        assertTrue(summary.ready());
        assertTrue(summary.observationOf(VerificationItem.API)
                .orElseThrow()
                .evidence()
                .message()
                .english()
                .contains("192.168.5.200"));
        assertTrue(summary.observationOf(VerificationItem.MEMBERS).isPresent());
        assertEquals(
                List.of(true, true, true),
                summary.members().stream().map(ClusterMember::isHealthy).toList());
        assertQuorumText("done.quorum.safe", 3, 1, 2);
        awaitReadiness("True", "True", "True");

        cluster.adapters.homelab().setPower("node2", false);
        awaitReadiness("True", "Unknown", "True");

        fx.run(model::onLeave);
        assertEquals(Optional.empty(), fx.get(this::live));
    }

    @Test
    void showsNodeStatesFromRunWhenApiServerNeverResponds() throws Exception {
        cluster = SimulatedCluster.built(2);
        cluster.adapters.homelab().setPower("node1", false);
        cluster.adapters.homelab().setPower("node2", false);
        open(cluster.draft);
        awaitReadiness("True", "True");
        assertTrue(fx.get(this::live).orElseThrow().unreachableSince().isPresent());
        assertQuorumText("done.quorum.two", 2, 0, 2);
    }

    @Test
    void loadsLastBuildOfReopenedClusterDespiteLaterRuns() throws Exception {
        cluster = SimulatedCluster.built(1);
        Instant builtAt = cluster.adapters.clock().instant();
        cluster.run(cluster.adapters.useCases().manageSnapshots().planSnapshot(cluster.spec()));
        open(cluster.reopen());
        fx.await("the journal is loaded", () -> model.summaryProperty().get().isPresent());
        BuildSummary summary = summary().orElseThrow();
        assertTrue(summary.ready());
        assertFalse(
                summary.observationOf(VerificationItem.API).orElseThrow().at().isAfter(builtAt),
                "the time is that of the verification, not of loading the journal");
        assertQuorumText("done.quorum.one", 1, 0, 1);
        awaitReadiness("True");
    }

    @Test
    void ignoresInterruptedBuildInJournal() throws Exception {
        cluster = SimulatedCluster.built(1);
        PreparedPlan build = cluster.draft.preparedProperty().get().orElseThrow();
        List<JournalEntry> journal = new ArrayList<>(
                cluster.adapters.journals().history(cluster.spec().name()));
        List<StepId> steps = List.of(VerificationItem.API.step(), VerificationItem.MEMBERS.step());
        journal.add(new JournalEntry(
                1,
                cluster.adapters.clock().instant(),
                new RunEvent.RunStarted(build.plan().fingerprint(), RunEvent.Mode.APPLY, steps)));
        assertEquals(
                Optional.of(RunEvent.Outcome.READY),
                LastBuildFinder.find(build.plan(), journal).orElseThrow().outcome());
    }

    @Test
    void summarizesRemainingNodesAfterNodeRemoval() throws Exception {
        cluster = SimulatedCluster.built(2);
        PreparedPlan removal =
                cluster.draft.preparedProperty().get().orElseThrow().withOperation(OperationType.REMOVAL);
        open(cluster.draft);
        fx.run(() -> model.onRunEnded(removal, false));
        assertEquals(2, summary().orElseThrow().quorum().servers());
        fx.run(() -> {
            cluster.draft.edit(draft -> draft.withNodes(draft.nodes().subList(0, 1)));
            model.onRunEnded(removal, true);
            model.onEnter();
        });
        fx.await("the journal is loaded", () -> model.summaryProperty().get().isPresent());
        assertEquals(1, summary().orElseThrow().quorum().servers());
    }

    @Test
    void clearsSummaryWhenAnotherClusterIsOpened() throws Exception {
        cluster = SimulatedCluster.built(1);
        open(cluster.draft);
        fx.run(() -> {
            model.onLeave();
            cluster.draft.open(ClusterDraft.empty().withName("other"));
            model.onEnter();
        });
        assertEquals(Optional.empty(), summary());
        assertEquals(Optional.empty(), fx.get(this::live));
    }

    @Test
    void hasNoSummaryWithoutRun() throws Exception {
        cluster = new SimulatedCluster(1);
        open(cluster.draft);
        assertEquals(Optional.empty(), summary());
    }

    @Test
    void doesNotReportUnverifiedItemsAfterFailedBuild() throws Exception {
        cluster = new SimulatedCluster(2);
        cluster.adapters.homelab().setFault(SimulatedFault.WRONG_CA_HASH, true);
        cluster.build();
        open(cluster.draft);
        BuildSummary summary = summary().orElseThrow();
        assertFalse(summary.ready());
        assertEquals(Optional.empty(), summary.observationOf(VerificationItem.MEMBERS));
        assertEquals(List.of("True", "-"), readiness(summary.members()));
        assertEquals(Optional.empty(), fx.get(this::live));
    }

    @Test
    void mergesKubeconfigOnlyAfterConfirmationAndKeepsBackup() throws Exception {
        cluster = SimulatedCluster.built(1);
        KubeconfigStore kubeconfigs = cluster.adapters.kubeconfigs();
        String name = cluster.spec().name();
        Secret kubeconfig = kubeconfigs.load(cluster.adapters.kubeconfig(name));
        kubeconfigs.merge(kubeconfigs.defaultFile(), "other", Secret.of("apiVersion: v1"));
        open(cluster.draft);
        AccessViewModel access = model.access();
        awaitMergeState(MergeState.OFFERED);

        fx.run(access::merge);
        assertFalse(kubeconfigs.contains(kubeconfigs.defaultFile(), name, kubeconfig));
        fx.run(access::requestMerge);
        assertTrue(
                fx.get(access::mergeQuestion).contains(kubeconfigs.defaultFile().toString()));
        fx.run(access::cancelMerge);
        awaitMergeState(MergeState.OFFERED);

        fx.run(access::requestMerge);
        fx.run(access::merge);
        awaitMergeState(MergeState.DONE);
        assertTrue(kubeconfigs.contains(kubeconfigs.defaultFile(), name, kubeconfig));
        assertTrue(fx.get(() -> access.mergeMessageProperty().getValue()).contains("config.before-hearth"));

        open(cluster.draft);
        awaitMergeState(MergeState.DONE);
    }

    private void awaitMergeState(MergeState state) {
        fx.await(
                "the merge is " + state,
                () -> model.access().mergeStateProperty().getValue() == state);
    }
}
