// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.review;

import dev.hearth.application.BuildCluster;
import dev.hearth.application.CheckBuild;
import dev.hearth.application.CheckedPlan;
import dev.hearth.application.run.DryRunReport;
import dev.hearth.application.run.OperationType;
import dev.hearth.application.run.PendingChanges;
import dev.hearth.application.run.PlanUpdate;
import dev.hearth.application.run.PreparedPlan;
import dev.hearth.application.run.RunPreparedPlan;
import dev.hearth.application.run.SatisfiedSteps;
import dev.hearth.application.run.StepDurationLoader;
import dev.hearth.domain.cluster.ClusterDraft;
import dev.hearth.domain.cluster.ClusterSpec;
import dev.hearth.domain.cluster.NodeSpec;
import dev.hearth.domain.cluster.Remediation;
import dev.hearth.domain.problem.FieldPath;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.domain.release.ReleaseFile;
import dev.hearth.domain.release.Releases;
import dev.hearth.engine.state.JournalEntry;
import dev.hearth.engine.state.UnfinishedRuns;
import dev.hearth.port.DownloadEstimate;
import dev.hearth.port.LocalNetwork;
import dev.hearth.ui.draft.DraftModel;
import dev.hearth.ui.dryrun.DryRunTask;
import dev.hearth.ui.wizard.AsyncValue;
import dev.hearth.ui.wizard.Navigator;
import dev.hearth.ui.wizard.PageContext;
import dev.hearth.ui.wizard.PageId;
import dev.hearth.ui.wizard.PageModel;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import javafx.beans.property.BooleanProperty;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import javafx.beans.property.ReadOnlyStringWrapper;
import javafx.beans.property.SimpleBooleanProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.beans.value.ObservableValue;

/**
 * Holds the plan and the result of its dry run. The dry run starts when the page is entered, and again when the draft
 * has changed.
 */
public final class ReviewViewModel implements PageModel, DryRunTask.Listener {
    static final FieldPath RESTARTS = FieldPath.of("review.restarts");
    static final FieldPath CONSENT = FieldPath.of("review.consent");

    private final PageContext context;
    private final BuildCluster buildCluster;
    private final CheckBuild checkBuild;
    private final RunPreparedPlan runPlan;
    private final StepDurationLoader durationHistory;
    private final DraftModel model;
    private final ReadOnlyObjectWrapper<State> state = new ReadOnlyObjectWrapper<>(State.none());
    private final ReadOnlyObjectWrapper<List<Problem>> problems = new ReadOnlyObjectWrapper<>(List.of());
    private final ReadOnlyStringWrapper primaryText = new ReadOnlyStringWrapper("");

    /** The nodes that the user has allowed to reboot, for the reviewed plan. */
    private final ObjectProperty<Set<String>> rebootConsents = new SimpleObjectProperty<>(Set.of());

    private final AsyncValue<Optional<Problem>> planCheck;
    /** Why the plan needs consent: it is stale, or it replaces another cluster. */
    private final ObjectProperty<Optional<Problem>> refusal = new SimpleObjectProperty<>(Optional.empty());

    private final BooleanProperty planConsent = new SimpleBooleanProperty();

    private Optional<ClusterSpec> reviewedSpec = Optional.empty();

    private final AsyncValue<DownloadEstimate> downloads;

    /** Whether the machines passed the preflight checks that followed the dry run. */
    private final AsyncValue<Boolean> preflightCheck;

    private final DryRunTask dryRunTask;
    private final LocalNetwork network;
    private final AsyncValue<Boolean> offline;
    /** Whether the journal records an unfinished run of this cluster. */
    private final AsyncValue<Boolean> unfinishedRun;

    private boolean resuming;
    private final BooleanProperty entered = new SimpleBooleanProperty();
    private final OtherPages pages;

    /**
     * What Review needs from the pages before it.
     *
     * @param preflightBlocker supplies the preflight problem that blocks the run
     * @param inputBlocker supplies unconfirmed input, such as a mismatched passphrase
     */
    public record OtherPages(
            Navigator navigator,
            Supplier<Optional<Problem>> preflightBlocker,
            Supplier<Optional<Problem>> inputBlocker) {}

    public ReviewViewModel(
            PageContext context,
            OtherPages pages,
            BuildCluster buildCluster,
            CheckBuild checkBuild,
            RunPreparedPlan runPlan,
            StepDurationLoader durationHistory,
            LocalNetwork network) {
        this.pages = pages;
        this.network = network;
        this.offline = new AsyncValue<>(context.background(), context.ui());
        this.buildCluster = buildCluster;
        this.checkBuild = checkBuild;
        this.runPlan = runPlan;
        this.durationHistory = durationHistory;
        this.context = context;
        this.model = context.draft();
        this.downloads = new AsyncValue<>(context.background(), context.ui());
        this.preflightCheck = new AsyncValue<>(context.background(), context.ui());
        preflightCheck.stateProperty().subscribe((before, check) -> {
            if (before.loading() && !check.loading()) {
                setState(new State(Phase.FINISHED, state.get().report(), check.problem()));
            }
        });
        this.dryRunTask = new DryRunTask(runPlan, context.background(), context.ui());
        this.planCheck = new AsyncValue<>(context.background(), context.ui());
        planCheck
                .stateProperty()
                .subscribe(check -> check.value()
                        .filter(found -> !found.equals(refusal.get()))
                        .ifPresent(this::setRefusal));
        planConsent.subscribe(this::recompute);
        this.unfinishedRun = new AsyncValue<>(context.background(), context.ui());
        unfinishedRun
                .stateProperty()
                .addListener((observable, oldValue, newValue) -> newValue.value()
                        .ifPresent(answer -> {
                            resuming = answer || isInstallStarted(state.get().report());
                            recompute();
                        }));
        model.draftProperty().addListener((observable, oldValue, newValue) -> recompute());
        // Results from before a run, or for a plan that another process has changed, are stale.
        model.lastRunProperty().addListener((observable, oldValue, newValue) -> reset());
        model.onOpened(this::reset);
        model.keychainStateProperty().addListener((observable, oldValue, newValue) -> {
            if (entered.get() && newValue.loadCount() != oldValue.loadCount()) {
                // Passwords have been loaded from the keychain. A dry run in progress does not have them, so restart
                // it.
                startDryRun();
            }
        });
        recompute();
    }

    /** Consent applies only to the difference that the user has seen. */
    private void setRefusal(Optional<Problem> problem) {
        refusal.set(problem);
        planConsent.set(false);
        recompute();
    }

    ObservableValue<Optional<Problem>> refusalProperty() {
        return refusal;
    }

    BooleanProperty planConsentProperty() {
        return planConsent;
    }

    private void reset() {
        stopBackgroundWork();
        setRefusal(Optional.empty());
        resuming = false;

        setState(State.none());
    }

    @Override
    public PageId id() {
        return PageId.REVIEW;
    }

    @Override
    public ObservableValue<List<Problem>> problems() {
        return problems.getReadOnlyProperty();
    }

    @Override
    public ObservableValue<String> summary() {
        return state.map(current -> current.phase() == Phase.FINISHED && !current.isInconclusive()
                ? context.texts()
                        .get("review.summary", Map.of("count", current.changes().count()))
                : "");
    }

    @Override
    public Object upstreamInputs(ClusterDraft draft) {
        return draft;
    }

    @Override
    public ObservableValue<String> primaryText() {
        return primaryText.getReadOnlyProperty();
    }

    @Override
    public void onEnter() {
        entered.set(true);
        startDryRun();
    }

    @Override
    public void onLeave() {
        entered.set(false);
        stopBackgroundWork();
    }

    /** Whether the page is shown. */
    ObservableValue<Boolean> enteredProperty() {
        return entered;
    }

    private void stopBackgroundWork() {
        dryRunTask.cancel();
        downloads.reset();
        preflightCheck.reset();
        planCheck.reset();
    }

    void edit(PageId page) {
        pages.navigator().open(page);
    }

    void navigateTo(Problem problem) {
        pages.navigator().navigateTo(problem);
    }

    /** Hands the displayed plan to the run. */
    @Override
    public boolean onPrimaryAction() {
        if (state.get().prepared().isEmpty() || state.get().phase() == Phase.FAILED) {
            startDryRun();
            return false;
        }
        Optional<Problem> preflightProblem = findPreflightBlocker();
        if (preflightProblem.isPresent()) {
            // The problem was not displayed yet, because the user pressed the button before the dry run finished.
            navigateTo(preflightProblem.get());
            return false;
        }
        onLeave();
        Set<ProblemCode> accepted = refusal.get()
                .filter(_ -> planConsent.get())
                .map(problem -> Set.of(problem.code()))
                .orElse(Set.of());
        model.preparedProperty()
                .set(state.get()
                        .prepared()
                        .map(plan -> plan.withUpdate(PlanUpdate.of(model.get()).accepting(accepted))));
        return true;
    }

    public ReadOnlyObjectProperty<State> stateProperty() {
        return state.getReadOnlyProperty();
    }

    public ClusterDraft draft() {
        return model.get();
    }

    /** Returns the spec to build, or empty while there is a blocking problem. */
    Optional<ClusterSpec> spec() {
        return model.spec();
    }

    /** Sets the step order, {@code keep} (sequential) or {@code overlap} (parallel), and repeats the dry run. */
    public void setStepOrder(String order) {
        ClusterDraft.Advanced advanced = model.get().advanced();
        model.edit(draft -> draft.withAdvanced(advanced.withOrder(order)));
        startDryRun();
    }

    /** Generates the plan and probes all its steps in the background. Discards any earlier dry run. */
    public void startDryRun() {
        stopBackgroundWork();
        Optional<ClusterSpec> spec = model.spec();
        if (spec.isEmpty()) {
            setState(State.none());
            return;
        }
        if (!spec.equals(reviewedSpec)) {
            // Consent applies to one plan only.
            reviewedSpec = spec;
            rebootConsents.set(Set.of());
            setRefusal(Optional.empty());
        }
        setState(new State(Phase.RUNNING, Optional.empty(), Optional.empty()));
        offline.load(() -> network.interfaces().isEmpty());
        unfinishedRun.load(() ->
                UnfinishedRuns.findStart(runPlan.history(spec.get().name())).isPresent());
        PlanUpdate update = PlanUpdate.of(model.get());
        planCheck.load(() -> runPlan.findRefusal(spec.get(), OperationType.BUILD, update));
        dryRunTask.start(() -> plan(spec.get()).withUpdate(update), this);
    }

    private PreparedPlan plan(ClusterSpec spec) throws ProblemException, InterruptedException {
        CheckedPlan checked = checkBuild.planForDryRun(spec);
        if (checked instanceof CheckedPlan.Ready ready) {
            return durationHistory.applyTo(ready.plan());
        }
        Problem kitProblem = checked.problems().getFirst();
        boolean wrongPassphrase = kitProblem.code() == ProblemCode.KIT_PASSPHRASE_WRONG;
        throw kitProblem
                .withField(FieldPath.of(wrongPassphrase ? "recovery.passphrase" : "recovery.file"))
                .asException();
    }

    @Override
    public void onPlanned(PreparedPlan prepared) {
        setState(new State(Phase.RUNNING, Optional.of(DryRunReport.of(prepared)), Optional.empty()));
    }

    @Override
    public void onFailed(Problem problem) {
        setState(new State(Phase.FAILED, Optional.empty(), Optional.of(problem)));
    }

    @Override
    public void onEntries(PreparedPlan prepared, List<JournalEntry> entries) {
        State current = state.get();

        boolean ended = DryRunTask.containsRunEnd(entries);
        DryRunReport dryRun = current.report().orElseThrow().apply(entries);
        resuming |= isInstallStarted(Optional.of(dryRun));
        // A cluster that exists or is half built opens at Review, without the Nodes page, which runs the checks.
        boolean checksFollow = ended
                && purpose() != Purpose.BUILD
                && needsPreflight(dryRun)
                && pages.preflightBlocker().get().isPresent();
        setState(new State(
                ended && !checksFollow ? Phase.FINISHED : current.phase(), Optional.of(dryRun), Optional.empty()));
        if (checksFollow) {
            preflightCheck.load(() -> checkBuild.passesPreflight(prepared.spec()));
        }
        if (ended) {

            downloads.load(() ->
                    buildCluster.estimateDownloads(prepared.spec(), prepared.releases(), requiredDownloads(dryRun)));
        }
    }

    /**
     * Returns the nodes that the plan reboots. Until the dry run has finished, this includes those that may turn out to
     * need no reboot.
     */
    public List<String> nodesToReboot() {
        State current = state.get();
        return current.phase() != Phase.RUNNING
                ? current.changes().rebootedNodes()
                : model.spec().stream()
                        .flatMap(spec -> spec.nodes().stream()
                                .filter(node ->
                                        spec.remediationsFor(node).stream().anyMatch(Remediation::requiresReboot)))
                        .map(NodeSpec::name)
                        .toList();
    }

    ReadOnlyObjectProperty<Set<String>> rebootConsentsProperty() {
        return rebootConsents;
    }

    void setRebootConsent(String node, boolean consented) {
        Set<String> consents = new TreeSet<>(rebootConsents.get());
        if (consented) {
            consents.add(node);
        } else {
            consents.remove(node);
        }
        rebootConsents.set(Set.copyOf(consents));
        recompute();
    }

    /** The files and images that the plan downloads. Queried after the dry run has finished. */
    public ObservableValue<AsyncValue.State<DownloadEstimate>> downloadsProperty() {
        return downloads.stateProperty();
    }

    /**
     * Returns the files that the plan needs on this workstation, whether cached or not. It includes k3s binaries only
     * for the nodes' architectures.
     */
    static List<ReleaseFile> requiredDownloads(DryRunReport dryRun) {
        PreparedPlan prepared = dryRun.prepared();
        Releases releases = prepared.releases();
        List<String> cachedArchitectures = dryRun.satisfied().cachedArchitectures();
        List<ReleaseFile> required = new ArrayList<>(List.of(releases.k3s().installer()));
        releases.k3s().binary().entrySet().stream()
                .sorted(Map.Entry.comparingByKey())
                .filter(binary ->
                        dryRun.changes().downloads().contains(binary.getValue().name())
                                || cachedArchitectures.contains(binary.getKey().id()))
                .map(Map.Entry::getValue)
                .forEach(required::add);
        Optional.ofNullable(prepared.spec().platform())
                .ifPresent(platform -> required.addAll(releases.manifests(platform.highAvailability())));
        return List.copyOf(required);
    }

    private void setState(State current) {
        state.set(current);
        recompute();
    }

    private void recompute() {
        List<Problem> found = new ArrayList<>(model.validationProperty().get().problems());
        pages.inputBlocker().get().ifPresent(found::add);
        state.get().problem().ifPresent(found::add);
        found.addAll(BuildCluster.relevantProblems(state.get().failures(), purpose() == Purpose.BUILD));
        if (state.get().phase() == Phase.FINISHED || state.get().phase() == Phase.FAILED) {
            findPreflightBlocker().ifPresent(found::add);
        }
        List<String> unconfirmed = nodesToReboot().stream()
                .filter(node -> !rebootConsents.get().contains(node))
                .toList();
        if (!unconfirmed.isEmpty()) {
            found.add(Problem.blocking(ProblemCode.RESTART_UNCONFIRMED)
                    .withArg("nodes", unconfirmed)
                    .withField(RESTARTS));
        }
        refusal.get().filter(_ -> !planConsent.get()).ifPresent(problem -> found.add(problem.withField(CONSENT)));
        problems.set(found.stream()
                .distinct()
                .sorted(Comparator.comparing(Problem::severity))
                .toList());
        primaryText.set(computePrimaryText());
    }

    /**
     * Returns whether a problem prevents the run. A missing consent does not count, because it is given on this page.
     */
    boolean isBlocked() {
        return problems.get().stream().anyMatch(problem -> problem.isBlocking() && !isMissingConsent(problem));
    }

    static boolean isMissingConsent(Problem problem) {
        return RESTARTS.equals(problem.field()) || CONSENT.equals(problem.field());
    }

    /** Whether this computer had no network connection when the dry run started. */
    ObservableValue<Boolean> offlineProperty() {
        return offline.stateProperty().map(check -> check.value().orElse(false));
    }

    Purpose purpose() {
        return model.clusterAddressesProperty().get().isPresent()
                ? Purpose.UPDATE
                : resuming ? Purpose.RESUME : Purpose.BUILD;
    }

    /** Returns the problem of the preflight checks on the Nodes page, unless the run does not need them. */
    private Optional<Problem> findPreflightBlocker() {
        boolean passedHere = preflightCheck.stateProperty().getValue().value().orElse(false);
        boolean needed = purpose() == Purpose.BUILD
                || (!passedHere
                        && state.get().report().map(this::needsPreflight).orElse(true));
        return needed ? pages.preflightBlocker().get() : Optional.empty();
    }

    /** If the dry run already blocks the run, the checks would only repeat its problem or a rejected login. */
    private boolean needsPreflight(DryRunReport dryRun) {
        return CheckBuild.needsPreflight(dryRun, purpose() == Purpose.UPDATE)
                && dryRun.failures().values().stream().noneMatch(Problem::isBlocking);
    }

    /** A build that another workstation started is not in this one's journal, but a dry run finds it on the nodes. */
    private static boolean isInstallStarted(Optional<DryRunReport> dryRun) {
        return dryRun.filter(report ->
                        report.prepared().spec().nodes().stream().anyMatch(report.satisfied()::isInstallStarted))
                .isPresent();
    }

    /** Offers no run while there is a problem that no input can resolve, such as an unreachable node. */
    private String computePrimaryText() {
        if (problems.get().stream().anyMatch(problem -> problem.isBlocking() && problem.field() == null)) {
            return HIDDEN;
        }
        int count =
                state.get().phase() == Phase.FINISHED && state.get().failures().isEmpty()
                        ? state.get().changes().count()
                        : 0;
        String key = purpose() == Purpose.BUILD
                ? "review.build"
                : count == 0
                        ? "review.continue"
                        : purpose() == Purpose.RESUME ? "review.continue.left" : "review.apply";
        return context.texts().get(key, Map.of("count", count));
    }

    /** What a run of the plan does to the cluster. */
    enum Purpose {
        BUILD,
        /** Continues a build that has started but not succeeded. */
        RESUME,
        UPDATE
    }

    /** The phases of the dry run. */
    public enum Phase {
        /** The draft is incomplete. */
        NONE,
        RUNNING,
        FINISHED,
        /** The plan could not be generated. */
        FAILED
    }

    /**
     * @param report the dry run so far, if there is a plan
     * @param problem why there is no plan
     */
    public record State(Phase phase, Optional<DryRunReport> report, Optional<Problem> problem) {
        public Optional<PreparedPlan> prepared() {
            return report.map(DryRunReport::prepared);
        }

        public PendingChanges changes() {
            return report.map(DryRunReport::changes).orElse(PendingChanges.NONE);
        }

        public List<Problem> failures() {
            return report.map(found -> List.copyOf(found.failures().values())).orElse(List.of());
        }

        SatisfiedSteps satisfied() {
            return report.map(DryRunReport::satisfied).orElse(SatisfiedSteps.NONE);
        }

        /** Returns whether a problem prevented the dry run from finding any changes. */
        boolean isInconclusive() {
            return changes().count() == 0 && !failures().isEmpty();
        }

        static State none() {
            return new State(Phase.NONE, Optional.empty(), Optional.empty());
        }
    }
}
