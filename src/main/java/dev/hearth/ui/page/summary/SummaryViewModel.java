// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.summary;

import dev.hearth.application.BuildCluster;
import dev.hearth.application.ProvideClusterAccess;
import dev.hearth.application.SetUpDns;
import dev.hearth.application.WatchNodes;
import dev.hearth.application.run.PreparedPlan;
import dev.hearth.application.run.RunPreparedPlan;
import dev.hearth.domain.cluster.ClusterSpec;
import dev.hearth.domain.cluster.NodeSpec;
import dev.hearth.domain.cluster.Quorum;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.engine.state.JournalEntry;
import dev.hearth.engine.state.RunState;
import dev.hearth.i18n.Texts;
import dev.hearth.port.KubeconfigStore;
import dev.hearth.ui.access.AccessViewModel;
import dev.hearth.ui.draft.DraftModel;
import dev.hearth.ui.members.ClusterNodeWatch;
import dev.hearth.ui.members.LastFailoverTest;
import dev.hearth.ui.wizard.AsyncValue;
import dev.hearth.ui.wizard.PageContext;
import dev.hearth.ui.wizard.PageId;
import dev.hearth.ui.wizard.PageModel;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.beans.value.ObservableValue;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Provides the verification results of the last run and the next steps. Used only on the FX thread; files are accessed
 * in the background.
 */
public final class SummaryViewModel implements PageModel {
    private static final Logger LOG = LoggerFactory.getLogger(SummaryViewModel.class);

    private final DraftModel draft;
    private final BuildCluster buildCluster;
    private final RunPreparedPlan runPlan;

    private final Texts texts;
    private final Executor background;
    private final Executor ui;
    private final ObjectProperty<Optional<BuildSummary>> summary = new SimpleObjectProperty<>(Optional.empty());

    private final InstantSource clock;
    private final ClusterNodeWatch live;
    private final AccessViewModel access;
    private final AsyncValue<Optional<LastFailoverTest>> failoverTest;

    public SummaryViewModel(
            PageContext context,
            BuildCluster buildCluster,
            RunPreparedPlan runPlan,
            ProvideClusterAccess accessCluster,
            WatchNodes watchNodes,
            KubeconfigStore kubeconfigs,
            Supplier<SetUpDns> dns) {
        this.buildCluster = buildCluster;
        this.runPlan = runPlan;

        Texts texts = context.texts();
        DraftModel draft = context.draft();
        Executor background = context.background();
        Executor ui = context.ui();
        this.clock = context.clock();
        this.draft = draft;
        this.texts = texts;
        this.background = background;
        this.ui = ui;
        this.live = new ClusterNodeWatch(watchNodes, background, ui, context.clock());
        this.access = new AccessViewModel(context, accessCluster, kubeconfigs, dns);
        this.failoverTest = new AsyncValue<>(background, ui);

        draft.lastRunProperty()
                .subscribe(run -> draft.preparedProperty()
                        .get()
                        .map(PreparedPlan::spec)
                        .or(draft::spec)
                        .ifPresent(spec -> run.map((RunState state) -> BuildSummary.of(spec, state))
                                .ifPresent(result -> setSummary(Optional.of(result)))));
        draft.onOpened(() -> setSummary(Optional.empty()));
    }

    /**
     * Clears the summary after a successful run that was not a build. Such a run verifies nothing and may have changed
     * the cluster. Results that still apply are reloaded when the page is entered.
     */
    public void onRunEnded(PreparedPlan prepared, boolean succeeded) {
        if (succeeded && !prepared.appliesClusterPlan()) {
            setSummary(Optional.empty());
        }
    }

    private void setSummary(Optional<BuildSummary> result) {
        access.setCluster(result.map(BuildSummary::spec));
        summary.set(result);
    }

    @Override
    public PageId id() {
        return PageId.DONE;
    }

    @Override
    public ObservableValue<List<Problem>> problems() {
        return new SimpleObjectProperty<>(List.of());
    }

    @Override
    public ObservableValue<String> primaryText() {
        return summary.map(
                result -> result.filter(BuildSummary::ready).isPresent() ? texts.get("done.to-cluster") : HIDDEN);
    }

    /** Starts watching the nodes, and checks whether the user's kubeconfig already contains the cluster. */
    @Override
    public void onEnter() {
        Optional<ClusterSpec> other = draft.spec()
                .filter(spec -> summary.get()
                        .filter(result -> result.spec().name().equals(spec.name()))
                        .isEmpty());
        if (other.isPresent()) {
            setSummary(Optional.empty());
            background.execute(() -> loadFromJournal(other.get()));
        } else {
            loadDetails();
        }
    }

    /** Loads the results of a reopened cluster's last build from the journal. They are shown with their age. */
    private void loadFromJournal(ClusterSpec spec) {
        try {
            List<JournalEntry> entries = runPlan.history(spec.name());
            Optional<BuildSummary> result = entries.isEmpty()
                    ? Optional.empty()
                    : LastBuildFinder.find(buildCluster.plan(spec).plan(), entries)
                            .map(run -> BuildSummary.of(spec, run));
            ui.execute(() -> {
                if (result.isPresent()
                        && summary.get().isEmpty()
                        && draft.spec()
                                .filter(current -> current.name().equals(spec.name()))
                                .isPresent()) {
                    setSummary(result);
                    loadDetails();
                }
            });
        } catch (ProblemException e) {
            // Only log the failure. The page then says that there is no finished run, and the Review page reports the
            // cause during its dry run.
            LOG.info("Cannot load the last build results of {}: {}", spec.name(), e.getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void loadDetails() {
        summary.get()
                .ifPresent(result -> failoverTest.load(() ->
                        LastFailoverTest.find(runPlan.history(result.spec().name()))));
        summary.get().filter(BuildSummary::ready).ifPresent(result -> live.start(result.spec(), result.members()));
        access.load();
    }

    @Override
    public void onLeave() {
        live.stop();
        access.hide();
    }

    String durationText(BuildSummary result) {
        Duration duration = result.duration();
        return texts.get(
                duration.toMinutes() == 0 ? "done.took.seconds" : "done.took",
                Map.of(
                        "minutes",
                        Long.toString(duration.toMinutes()),
                        "seconds",
                        Integer.toString(duration.toSecondsPart())));
    }

    /** The result of the last failover test, or a hint on how to start one. */
    ObservableValue<String> failoverTextProperty() {
        return failoverTest
                .stateProperty()
                .map(state -> state.value()
                        .flatMap(last -> last)
                        .map(last -> last.describe(now(), texts))
                        .orElseGet(() -> texts.get("done.failure.untested")));
    }

    /** Describes what the failure of a server means with this number of servers. */
    String quorumText(BuildSummary result) {
        Quorum quorum = result.quorum();
        Optional<NodeSpec> apiNode = result.spec().apiNode();
        String key = apiNode.isPresent() && quorum.servers() > 1
                ? "done.quorum.own"
                : quorum.isHighlyAvailable()
                        ? "done.quorum.safe"
                        : quorum.servers() == 2 ? "done.quorum.two" : "done.quorum.one";
        return texts.get(
                key,
                Map.of(
                        "servers",
                        Integer.toString(quorum.servers()),
                        "tolerated",
                        Integer.toString(quorum.faultTolerance()),
                        "majority",
                        Integer.toString(quorum.majority()),
                        "node",
                        apiNode.map(NodeSpec::name).orElse("")));
    }

    /** Returns the current time of the clock that runs use. */
    Instant now() {
        return clock.instant();
    }

    Texts texts() {
        return texts;
    }

    ObjectProperty<Optional<BuildSummary>> summaryProperty() {
        return summary;
    }

    /** The current node states. Empty while the page is hidden and before the first response. */
    ObservableValue<Optional<ClusterNodeWatch.State>> liveProperty() {
        return live.stateProperty();
    }

    AccessViewModel access() {
        return access;
    }
}
