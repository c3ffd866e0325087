// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.summary;

import dev.hearth.application.BuildCluster;
import dev.hearth.application.ProvideClusterAccess;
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
import dev.hearth.i18n.ProblemText;
import dev.hearth.i18n.Texts;
import dev.hearth.port.KubeconfigStore;
import dev.hearth.support.UserFileWriter;
import dev.hearth.ui.control.RelativeTime;
import dev.hearth.ui.draft.DraftModel;
import dev.hearth.ui.members.ClusterNodeWatch;
import dev.hearth.ui.wizard.AsyncValue;
import dev.hearth.ui.wizard.PageContext;
import dev.hearth.ui.wizard.PageId;
import dev.hearth.ui.wizard.PageModel;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.beans.property.SimpleStringProperty;
import javafx.beans.property.StringProperty;
import javafx.beans.value.ObservableValue;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Provides the verification results of the last run and the next steps. Used only on the FX thread; files are accessed
 * in the background.
 */
public final class SummaryViewModel implements PageModel {
    private static final Logger LOG = LoggerFactory.getLogger(SummaryViewModel.class);

    /** The state of the merge into the user's kubeconfig. */
    enum MergeState {
        /** The user's kubeconfig has not been checked yet. */
        UNKNOWN,
        /** The merge is offered. */
        OFFERED,
        /** The user requested the merge and must confirm it. */
        CONFIRMING,
        RUNNING,
        DONE,
        FAILED
    }

    private final DraftModel draft;
    private final BuildCluster buildCluster;
    private final RunPreparedPlan runPlan;
    private final ProvideClusterAccess accessCluster;
    private final KubeconfigStore kubeconfigs;
    private final Texts texts;
    private final Executor background;
    private final Executor ui;
    private final ObjectProperty<Optional<BuildSummary>> summary = new SimpleObjectProperty<>(Optional.empty());
    private final ObjectProperty<MergeState> mergeState = new SimpleObjectProperty<>(MergeState.UNKNOWN);
    private final InstantSource clock;
    private final ClusterNodeWatch live;
    private final AdminPasswordViewModel password;
    private final AsyncValue<Optional<LastFailoverTest>> failoverTest;
    private final AsyncValue<Path> caExport;
    private final StringProperty mergeMessage = new SimpleStringProperty("");
    private final StringProperty kubeconfigPath = new SimpleStringProperty("");

    public SummaryViewModel(
            PageContext context,
            BuildCluster buildCluster,
            RunPreparedPlan runPlan,
            ProvideClusterAccess accessCluster,
            WatchNodes watchNodes,
            KubeconfigStore kubeconfigs) {
        this.buildCluster = buildCluster;
        this.runPlan = runPlan;
        this.accessCluster = accessCluster;
        this.kubeconfigs = kubeconfigs;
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
        this.password = new AdminPasswordViewModel(accessCluster, background, ui);
        this.failoverTest = new AsyncValue<>(background, ui);
        this.caExport = new AsyncValue<>(background, ui);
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
        password.reset();
        caExport.reset();
        summary.set(result);
        mergeState.set(MergeState.UNKNOWN);
        mergeMessage.set("");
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
        summary.get()
                .filter(result -> result.spec().platform() != null)
                .ifPresent(result -> password.checkStored(result.spec().name()));
        checkKubeconfig();
    }

    /**
     * Checks whether the user's kubeconfig already contains the cluster. Also retries after a failure, which may have
     * been fixed.
     */
    void checkKubeconfig() {
        if (mergeState.get() == MergeState.FAILED) {
            mergeState.set(MergeState.UNKNOWN);
        }
        summary.get()
                .filter(result -> mergeState.get() == MergeState.UNKNOWN)
                .ifPresent(result -> background.execute(() -> {
                    try {

                        Path clusterKubeconfig = clusterKubeconfig(result);
                        boolean alreadyMerged = kubeconfigs.contains(
                                kubeconfigs.defaultFile(), result.context(), kubeconfigs.load(clusterKubeconfig));
                        ui.execute(() -> {
                            kubeconfigPath.set(clusterKubeconfig.toString());
                            mergeMessage.set(alreadyMerged ? text("done.merged.already", Map.of()) : "");
                            mergeState.set(alreadyMerged ? MergeState.DONE : MergeState.OFFERED);
                        });
                    } catch (ProblemException e) {
                        onMergeFailed(e.problem());
                    }
                }));
    }

    @Override
    public void onLeave() {
        live.stop();
        password.hide();
    }

    private Path clusterKubeconfig(BuildSummary result) throws ProblemException {
        return accessCluster.kubeconfig(result.spec().name());
    }

    /** Asks for confirmation. Nothing is written before {@link #merge()}. */
    void requestMerge() {
        mergeState.set(MergeState.CONFIRMING);
    }

    void cancelMerge() {
        mergeState.set(MergeState.OFFERED);
    }

    /** Adds the cluster to the user's kubeconfig and keeps a backup of the previous file beside it. */
    void merge() {
        summary.get()
                .filter(result -> mergeState.get() == MergeState.CONFIRMING)
                .ifPresent(result -> {
                    mergeState.set(MergeState.RUNNING);
                    background.execute(() -> {
                        try {

                            Optional<Path> backup = kubeconfigs.merge(
                                    kubeconfigs.defaultFile(),
                                    result.context(),
                                    kubeconfigs.load(clusterKubeconfig(result)));
                            ui.execute(() -> {
                                mergeMessage.set(backup.map(
                                                path -> text("done.merged.backup", Map.of("backup", path.toString())))
                                        .orElseGet(() -> text("done.merged.new", Map.of())));
                                mergeState.set(MergeState.DONE);
                            });
                        } catch (ProblemException e) {
                            onMergeFailed(e.problem());
                        }
                    });
                });
    }

    /** Saves the private CA's certificate, fetching it from the cluster that generated it. */
    void saveCaCertificate(Path target) {
        summary.get()
                .ifPresent(result -> caExport.load(() -> {
                    UserFileWriter.writeText(target, accessCluster.rootCaCertificate(result.spec()));
                    return target;
                }));
    }

    /** The file that the CA certificate was saved to, or the failure. */
    ObservableValue<AsyncValue.State<Path>> caExportProperty() {
        return caExport.stateProperty();
    }

    private void onMergeFailed(Problem problem) {
        ProblemText problemText = ProblemText.of(problem, texts);
        ui.execute(() -> {
            mergeMessage.set(problemText.toParagraph());
            mergeState.set(MergeState.FAILED);
        });
    }

    private String text(String key, Map<String, String> extra) {
        Map<String, String> values = new java.util.TreeMap<>(extra);
        values.put("file", kubeconfigs.defaultFile().toString());
        values.put("context", summary.get().map(BuildSummary::context).orElse(""));
        return texts.get(key, values);
    }

    /** Returns the confirmation text, which describes what will be written. */
    String mergeQuestion() {
        return text("done.merge.question", Map.of());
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
                        .map(last -> texts.get(
                                "done.dies.drilled",
                                Map.of("age", RelativeTime.format(last.at(), now(), texts), "seconds", last.seconds())))
                        .orElseGet(() -> texts.get("done.dies.drill")));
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

    /** Describes the endpoint that kubectl uses with this kubeconfig. */
    String contextText(BuildSummary result) {
        Optional<NodeSpec> apiNode = result.spec().apiNode();
        return texts.get(
                apiNode.isPresent() ? "done.context.own" : "done.context",
                Map.of(
                        "context",
                        result.context(),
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

    AdminPasswordViewModel password() {
        return password;
    }

    /** The current node states. Empty while the page is hidden and before the first response. */
    ObservableValue<Optional<ClusterNodeWatch.State>> liveProperty() {
        return live.stateProperty();
    }

    ObservableValue<MergeState> mergeStateProperty() {
        return mergeState;
    }

    /** The result of the merge. Empty until there is one. */
    StringProperty mergeMessageProperty() {
        return mergeMessage;
    }

    /** The path of the cluster's own kubeconfig. */
    StringProperty kubeconfigPathProperty() {
        return kubeconfigPath;
    }
}
