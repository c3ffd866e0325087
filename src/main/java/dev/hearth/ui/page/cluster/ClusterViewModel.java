// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.cluster;

import dev.hearth.application.run.PreparedPlan;
import dev.hearth.domain.cluster.ClusterHealth;
import dev.hearth.domain.cluster.ClusterSpec;
import dev.hearth.domain.cluster.LastHealthCheck;
import dev.hearth.domain.component.ComponentHealth;
import dev.hearth.domain.component.ComponentId;
import dev.hearth.domain.problem.Problem;
import dev.hearth.engine.state.JournalEntry;
import dev.hearth.engine.state.StepState;
import dev.hearth.i18n.ProblemText;
import dev.hearth.i18n.Texts;
import dev.hearth.ui.componentgraph.ComponentCard;
import dev.hearth.ui.componentgraph.ComponentCards;
import dev.hearth.ui.componentgraph.ComponentGraphViewModel;
import dev.hearth.ui.componentgraph.ComponentSteps;
import dev.hearth.ui.draft.Autosave.DelayScheduler;
import dev.hearth.ui.dryrun.DryRunResult;
import dev.hearth.ui.dryrun.DryRunTask;
import dev.hearth.ui.graph.PlanLabels;
import dev.hearth.ui.members.ClusterMember;
import dev.hearth.ui.members.ClusterNodeWatch;
import dev.hearth.ui.members.ClusterNodeWatch.State;
import dev.hearth.ui.steps.StepDetail;
import dev.hearth.ui.steps.StepDetailFactory;
import dev.hearth.ui.wizard.PageContext;
import dev.hearth.ui.wizard.PageId;
import dev.hearth.ui.wizard.PageModel;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.DoubleSupplier;
import java.util.stream.Stream;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleIntegerProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.beans.property.SimpleStringProperty;
import javafx.beans.value.ObservableValue;

/**
 * Monitors an existing cluster while its page is visible. Health is polled every few seconds, drift is found by a less
 * frequent dry run of the plan, and the nodes are watched through the API server. Used only on the FX thread.
 */
public final class ClusterViewModel implements PageModel, DryRunTask.Listener {
    private static final Duration DRY_RUN_INTERVAL = Duration.ofSeconds(30);

    private final PageContext context;
    private final ClusterMonitoringDependencies monitoring;
    private final PlanLabels labels;
    private final DryRunTask dryRunTask;
    private final HealthMonitor healthMonitor;
    private final ClusterNodeWatch live;
    private final RefreshTimer refreshTimer;
    private final ObjectProperty<Boolean> refreshing = new SimpleObjectProperty<>(false);
    private final ObjectProperty<Optional<ClusterStepStates>> status = new SimpleObjectProperty<>(Optional.empty());
    private final ObjectProperty<Optional<ClusterHealth>> health = new SimpleObjectProperty<>(Optional.empty());
    private final ObjectProperty<Optional<Instant>> refreshedAt = new SimpleObjectProperty<>(Optional.empty());
    private final ObjectProperty<DryRunResult> dryRun = new SimpleObjectProperty<>(DryRunResult.empty());
    private final ObjectProperty<List<Problem>> problems = new SimpleObjectProperty<>(List.of());
    private final ObjectProperty<Optional<StepDetail>> detail = new SimpleObjectProperty<>(Optional.empty());
    private final ObjectProperty<List<MissingSecretsPrompt>> secretPrompts = new SimpleObjectProperty<>(List.of());
    private final SimpleIntegerProperty selected = new SimpleIntegerProperty(-1);
    private final ComponentGraphViewModel components = new ComponentGraphViewModel();
    /** Empty until there is a plan with components. */
    private Optional<ComponentSteps> componentSteps = Optional.empty();

    private Optional<ClusterSpec> currentSpec = Optional.empty();
    private DryRunResult pendingDryRun = DryRunResult.empty();
    private Optional<Problem> planError = Optional.empty();
    private final List<Runnable> leaveHandlers = new ArrayList<>();
    private boolean entered;
    private boolean hidden;
    private boolean dialogOpen;
    private boolean userSelected;
    private boolean outdated;

    /** Whether SSH connections may retry a rejected password. */
    private boolean interactive;

    /**
     * Creates the view model.
     *
     * @param random random values from 0 to 1, for the jitter between refreshes
     */
    public ClusterViewModel(
            PageContext context,
            DelayScheduler delay,
            DoubleSupplier random,
            ClusterMonitoringDependencies monitoring) {
        this.monitoring = monitoring;
        this.context = context;
        this.labels = PlanLabels.forDryRun(context.texts());
        this.dryRunTask = new DryRunTask(monitoring.runPlan(), context.background(), context.ui());
        this.live =
                new ClusterNodeWatch(monitoring.watchNodes(), context.background(), context.ui(), monitoring.clock());
        this.refreshTimer = new RefreshTimer(DRY_RUN_INTERVAL, delay, random, context.ui(), this::refresh);
        this.healthMonitor =
                new HealthMonitor(context, monitoring.checkHealth(), delay, random, this::prepareHealthPoll);
        healthMonitor.resultProperty().subscribe(this::onHealthChecked);
        healthMonitor.componentsProperty().subscribe((oldValue, newValue) -> recompute());
        live.stateProperty().addListener((observable, oldValue, newValue) -> onMembersChanged(oldValue, newValue));
        context.draft().keychainStateProperty().addListener((observable, oldValue, newValue) -> {
            if (newValue.loadCount() != oldValue.loadCount()) {
                // Passwords have been loaded from the keychain. A refresh in progress does not have them, so restart
                // it.
                restartRefresh();
            }
        });
        // The draft is reopened when another process has changed the plan, so restart the monitoring.
        context.draft().onOpened(() -> {
            if (entered && !hidden) {
                stopMonitoring();
                startMonitoring();
            }
        });
    }

    @Override
    public PageId id() {
        return PageId.CLUSTER;
    }

    @Override
    public ObservableValue<List<Problem>> problems() {
        return problems;
    }

    @Override
    public ObservableValue<String> primaryText() {
        return new SimpleStringProperty(HIDDEN);
    }

    @Override
    public boolean isWizardStep() {
        return false;
    }

    @Override
    public void onEnter() {
        entered = true;
        startMonitoring();
    }

    @Override
    public void onLeave() {
        entered = false;
        stopMonitoring();
        leaveHandlers.forEach(Runnable::run);
    }

    /** Adds a handler that is called when the user leaves the page. */
    void onLeft(Runnable handler) {
        leaveHandlers.add(handler);
    }

    /** Pauses monitoring while the window is not visible. */
    void setHidden(boolean value) {
        if (value != hidden) {
            hidden = value;
            if (value) {
                stopMonitoring();
            } else {
                startMonitoring();
            }
        }
    }

    private void startMonitoring() {
        Optional<ClusterSpec> spec = context.draft().spec();
        if (!entered || hidden) {
            return;
        }
        if (!spec.equals(currentSpec)) {
            currentSpec = spec;
            reset();
        }
        if (spec.isPresent()) {
            healthMonitor.start(spec.get());
            live.start(spec.get(), unknownMembers(spec.get()));
            refresh();
        }
    }

    private void stopMonitoring() {
        healthMonitor.stop();
        refreshTimer.stop();
        dryRunTask.cancel();
        refreshing.set(false);
        live.stop();
        context.background().execute(() -> monitoring.hosts().setInteractive(true));
    }

    private void reset() {
        setStatus(Optional.empty());

        refreshedAt.set(Optional.empty());
        dryRun.set(DryRunResult.empty());
        planError = Optional.empty();
        userSelected = false;
        components.resumeFollowing();
        selected.set(-1);
        recompute();
    }

    /**
     * Refreshes immediately unless a refresh is in progress. While a dialog is open, the refresh is postponed: it would
     * switch SSH connections to non-interactive mode, in which the dialog could not retry a rejected password.
     */
    void refresh() {
        if (dialogOpen) {
            refreshTimer.scheduleNext();
            recompute();
        } else {
            startDryRun(false);
        }
    }

    /**
     * Sets whether a dialog covers the page. SSH connections are then interactive (a rejected password may be retried),
     * because the user is waiting for the result of their input.
     */
    void setDialogOpen(boolean open) {
        dialogOpen = open;
        if (open) {
            interactive = true;
            context.background().execute(() -> monitoring.hosts().setInteractive(true));
        }
    }

    /** Refreshes at the user's request, which retries a rejected password once. */
    void refreshManually() {
        if (!secretPrompts.get().isEmpty()) {
            dryRunTask.cancel();
        }
        healthMonitor.checkNow();
        startDryRun(true);
    }

    private void startDryRun(boolean attended) {
        Optional<ClusterSpec> spec = currentSpec;
        if (spec.isPresent() && entered && !hidden && !dryRunTask.isRunning()) {
            refreshTimer.stop();
            interactive = attended;
            Optional<PreparedPlan> plan =
                    status.get().map(ClusterStepStates::prepared).filter(existing -> !outdated);
            dryRunTask.start(
                    () -> {
                        monitoring.hosts().setInteractive(attended);
                        var _ = context.draft().syncWithStore();
                        return plan.isPresent()
                                ? plan.get()
                                : monitoring.buildCluster().plan(spec.get());
                    },
                    this);
            recompute();
        }
    }

    /** Discards the cached plan, which a run such as an upgrade may have changed. */
    void invalidatePlan() {
        outdated = true;
    }

    /** Refreshes even if a refresh is in progress, because input that it lacked has become available. */
    void restartRefresh() {
        dryRunTask.cancel();
        refresh();
    }

    @Override
    public void onPlanned(PreparedPlan prepared) {
        planError = Optional.empty();
        pendingDryRun = DryRunResult.empty();
        setStatus(Optional.of(status.get()
                .filter(current -> !outdated)
                .map(ClusterStepStates::restart)
                .orElseGet(() -> ClusterStepStates.of(prepared))
                .withLive(live.stateProperty().getValue())));
        outdated = false;
        recompute();
    }

    @Override
    public void onEntries(PreparedPlan prepared, List<JournalEntry> entries) {
        status.set(status.get().map(current -> current.apply(entries)));
        pendingDryRun = pendingDryRun.with(entries, prepared);
        if (DryRunTask.containsRunEnd(entries)) {
            dryRun.set(pendingDryRun);
            refreshedAt.set(Optional.of(context.clock().instant()));
            // The dry run may have fetched a kubeconfig that the last health check lacked.
            healthMonitor.checkNow();
            refreshTimer.scheduleNext();
        }
        recompute();
    }

    @Override
    public void onFailed(Problem problem) {
        planError = Optional.of(problem);
        refreshTimer.scheduleNext();
        recompute();
    }

    /** Applies a node update, and refreshes immediately if a node became available or unavailable. */
    private void onMembersChanged(Optional<State> oldValue, Optional<State> newValue) {
        status.set(status.get().map(current -> current.withLive(newValue)));
        mergeLiveHealth();
        recompute();
        if (oldValue.isPresent()
                && newValue.isPresent()
                && !availabilityKey(oldValue.get()).equals(availabilityKey(newValue.get()))) {
            healthMonitor.checkNow();
            refresh();
        }
    }

    private static List<Object> availabilityKey(State live) {
        List<Object> key = new ArrayList<>(List.of(live.unreachableSince().isPresent()));
        live.members().forEach(member -> key.add(member.name() + member.isHealthy()));
        return key;
    }

    /**
     * Updates the result of the last health check with the current node states from the API server, so that the
     * displayed health is never older than the node list.
     */
    private void mergeLiveHealth() {
        health.set(healthMonitor
                .resultProperty()
                .getValue()
                .flatMap(HealthMonitor.Result::health)
                .map(found -> live.stateProperty()
                        .getValue()
                        .map(now -> now.applyTo(found))
                        .orElse(found)));
    }

    /**
     * Returns whether a scheduled health check may start. A check logs in to the servers if it needs a newer
     * kubeconfig, and retrying a rejected password every few seconds would lock the account.
     */
    private boolean prepareHealthPoll() {
        if (interactive && !dialogOpen) {
            interactive = false;
            context.background().execute(() -> monitoring.hosts().setInteractive(false));
        }
        return !dialogOpen;
    }

    /** Shows a health result. If a component's state has changed, the dry run's findings are out of date too. */
    private void onHealthChecked(Optional<HealthMonitor.Result> previous, Optional<HealthMonitor.Result> latest) {
        mergeLiveHealth();
        recompute();
        currentSpec.ifPresent(spec -> saveHealthCheck(spec.name()));
        if (previous.isPresent()
                && latest.isPresent()
                && !componentStates(previous.get()).equals(componentStates(latest.get()))) {
            refresh();
        }
    }

    private static List<ComponentHealth.State> componentStates(HealthMonitor.Result result) {
        return result.health().stream()
                .flatMap(found -> found.components().stream())
                .map(ComponentHealth::state)
                .toList();
    }

    /** Saves the health result for the cluster list on the Welcome page, which does not contact any machine itself. */
    private void saveHealthCheck(String name) {
        health.get()
                .map(found -> LastHealthCheck.of(context.clock().instant(), found, true))
                .ifPresent(healthCheck -> context.background()
                        .execute(() -> monitoring.checkHealth().saveResult(name, healthCheck)));
    }

    private static List<ClusterMember> unknownMembers(ClusterSpec spec) {
        return spec.nodes().stream()
                .map(node -> ClusterMember.of(node, Map.of()))
                .toList();
    }

    void select(int ordinal) {
        userSelected = true;
        componentSteps.ifPresent(steps -> components.pick(steps.ownerOf(ordinal)));
        selected.set(ordinal);
        recompute();
    }

    void selectComponent(ComponentId id) {
        userSelected = false;
        components.pick(id);
        recompute();
    }

    ComponentGraphViewModel components() {
        return components;
    }

    /** Returns whether the step belongs to the selected component. Without components, every step does. */
    boolean isInSelectedComponent(int ordinal) {
        return componentSteps
                .map(steps -> steps.ownerOf(ordinal)
                        .equals(components.selectedIdProperty().getValue()))
                .orElse(true);
    }

    private void setStatus(Optional<ClusterStepStates> updated) {
        Optional<PreparedPlan> prepared = updated.map(ClusterStepStates::prepared)
                .filter(plan -> !plan.components().isEmpty());
        if (!prepared.equals(componentSteps.map(ComponentSteps::prepared))) {
            componentSteps = prepared.map(ComponentSteps::new);
            userSelected = false;
            selected.set(-1);
        }
        status.set(updated);
    }

    private List<ComponentCard> componentCards() {
        List<ComponentHealth> observed =
                health.get().map(ClusterHealth::components).orElse(List.of());
        List<ClusterMember> members = live.stateProperty()
                .getValue()
                .filter(update -> update.problem().isEmpty())
                .map(State::members)
                .orElse(List.of());
        return status.get()
                .flatMap(current -> componentSteps.map(
                        steps -> new ComponentCards(steps, texts()).forCluster(observed, current::step, members)))
                .or(() -> currentSpec.map(spec -> ComponentCards.forHealth(
                        healthMonitor.componentsProperty().getValue(), spec, observed, members, texts())))
                .orElse(List.of());
    }

    /** Returns why components are Degraded or Down. */
    List<Problem> healthProblems() {
        return health.get().stream()
                .flatMap(found -> found.components().stream())
                .filter(component -> component.state().isFaulty())
                .flatMap(component -> component.problems().stream())
                .toList();
    }

    /** Returns why the health check or the dry run could not start. */
    List<Problem> checkFailures() {
        return Stream.concat(
                        healthMonitor.resultProperty().getValue().flatMap(HealthMonitor.Result::failure).stream(),
                        planError.stream())
                .distinct()
                .toList();
    }

    /** Returns the step to show while the user has not selected one, or -1. */
    private int suggestStep(ClusterStepStates current) {
        return componentSteps
                .map(steps ->
                        steps.mostRelevantStep(components.selectedIdProperty().getValue(), current::step))
                .orElseGet(current::firstFailedStep);
    }

    private void recompute() {
        refreshing.set(dryRunTask.isRunning());
        List<Problem> found = Stream.of(
                        checkFailures(),
                        healthProblems(),
                        status.get().map(ClusterStepStates::problems).orElse(List.of()))
                .flatMap(List::stream)
                .distinct()
                .toList();
        if (!found.equals(problems.get())) {
            problems.set(found);
        }
        components.show(componentCards());
        components.followMostUrgent();
        if (!userSelected) {
            selected.set(status.get().map(this::suggestStep).orElse(-1));
        }
        secretPrompts.set(status.get().map(MissingSecretsPrompt::of).orElse(List.of()));
        detail.set(status.get().filter(current -> selected.get() >= 0).map(this::selectedStepDetail));
    }

    private StepDetail selectedStepDetail(ClusterStepStates current) {
        int ordinal = selected.get();
        StepState state = current.step(ordinal);
        StepDetail base = new StepDetailFactory(current.prepared().plan(), labels, Optional.empty())
                .create(
                        state,
                        ordinal,
                        context.clock().instant(),
                        step -> current.step(step).evidence().message());
        return current.findMissingSecret(ordinal)
                .filter(problem -> state.problem().isEmpty())
                .map(problem -> ProblemText.of(problem, labels.texts()))
                .map(text -> base.withLeadingFact(
                        new StepDetail.Fact("not-checked", text.found() + " " + text.fix(), false)))
                .orElse(base);
    }

    Texts texts() {
        return labels.texts();
    }

    PlanLabels labels() {
        return labels;
    }

    Instant now() {
        return context.clock().instant();
    }

    /** Whether a dry run is in progress. */
    ObservableValue<Boolean> refreshingProperty() {
        return refreshing;
    }

    ObservableValue<Optional<ClusterSpec>> specProperty() {
        return context.draft().validationProperty().map(checked -> Optional.ofNullable(checked.spec()));
    }

    ObservableValue<Optional<ClusterStepStates>> statusProperty() {
        return status;
    }

    /** The cluster's health. Empty until the first health check. */
    ObservableValue<Optional<ClusterHealth>> healthProperty() {
        return health;
    }

    /** When the last health check finished, whether or not it succeeded. */
    ObservableValue<Optional<Instant>> healthCheckedAtProperty() {
        return healthMonitor.resultProperty().map(result -> result.map(HealthMonitor.Result::at));
    }

    /** When the last dry run finished. */
    public ObservableValue<Optional<Instant>> refreshedAtProperty() {
        return refreshedAt;
    }

    /** The pending changes found by the last finished dry run. */
    ObservableValue<DryRunResult> dryRunProperty() {
        return dryRun;
    }

    /** The missing secrets that limit what can be checked. */
    ObservableValue<List<MissingSecretsPrompt>> secretPromptsProperty() {
        return secretPrompts;
    }

    ObservableValue<Optional<State>> liveProperty() {
        return live.stateProperty();
    }

    ObservableValue<Optional<StepDetail>> detailProperty() {
        return detail;
    }

    SimpleIntegerProperty selectedProperty() {
        return selected;
    }

    String clusterName() {
        return context.draft().get().name().strip();
    }
}
