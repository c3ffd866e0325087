// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.nodes.addnode;

import dev.hearth.application.AddNode;
import dev.hearth.application.AddNodeImpact;
import dev.hearth.application.CheckRecoveryKit;
import dev.hearth.application.DeferredGitSteps;
import dev.hearth.application.run.PreparedPlan;
import dev.hearth.application.run.RunPreparedPlan;
import dev.hearth.domain.cluster.ClusterDraft;
import dev.hearth.domain.cluster.ClusterDraftValidator;
import dev.hearth.domain.cluster.ClusterSpec;
import dev.hearth.domain.cluster.NodeSpec;
import dev.hearth.domain.cluster.SshDestination;
import dev.hearth.domain.network.Ipv4;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.engine.state.JournalEntry;
import dev.hearth.engine.state.RunEvent;
import dev.hearth.port.ClusterStore;
import dev.hearth.port.LocalNetwork;
import dev.hearth.ui.draft.DraftModel;
import dev.hearth.ui.draft.FieldModel;
import dev.hearth.ui.dryrun.DryRunResult;
import dev.hearth.ui.dryrun.DryRunTask;
import dev.hearth.ui.page.nodes.editor.NodesViewModel;
import dev.hearth.ui.page.nodes.preflight.PreflightViewModel;
import dev.hearth.ui.wizard.PageContext;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.beans.value.ObservableValue;
import javafx.util.Subscription;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Adds a node to an existing cluster: host details, preflight checks and a review of the changes. It uses its own
 * draft, so cancelling changes nothing and going back keeps the input. Used only on the FX thread.
 */
public final class AddNodeViewModel implements DryRunTask.Listener {
    private static final Logger LOG = LoggerFactory.getLogger(AddNodeViewModel.class);
    private static final int DEFAULT_SSH_PORT = 22;
    private static final int MAX_PORT = 65_535;
    private static final Duration PORT_PROBE_TIMEOUT = Duration.ofSeconds(1);

    /** The steps of the dialog, in order. */
    enum Step {
        CONNECTION,
        CHECKS,
        REVIEW
    }

    private final PageContext context;
    private final AddNode addNode;
    private final ClusterStore clusterStore;
    private final NodesViewModel clusterNodes;
    private final DraftModel draft;
    private final NodesViewModel nodes;
    private final DryRunTask dryRunTask;
    private final RecoveryPassphrasePrompt kitPassphrase;
    private final MissingSecretFields missingSecrets;
    private final int index;
    private final ObjectProperty<Step> step = new SimpleObjectProperty<>(Step.CONNECTION);
    private final ObjectProperty<DryRunResult> dryRun = new SimpleObjectProperty<>(DryRunResult.empty());
    private final ObjectProperty<Optional<PreparedPlan>> reviewedPlan = new SimpleObjectProperty<>(Optional.empty());
    private final ObjectProperty<List<Problem>> problems = new SimpleObjectProperty<>(List.of());
    private final ObjectProperty<Optional<LocalNetwork.TcpProbeResult.State>> sshReachability =
            new SimpleObjectProperty<>(Optional.empty());
    private Optional<PreparedPlan> plan = Optional.empty();
    private DeferredGitSteps postponed = DeferredGitSteps.NONE;
    private boolean started;
    private volatile boolean keepNode;
    private volatile Subscription runSubscription = Subscription.EMPTY;
    private ClusterDraft previousDraft = ClusterDraft.empty();
    private Consumer<PreparedPlan> startHandler = prepared -> {};

    /**
     * Creates the view model.
     *
     * @param clusterNodes the nodes of the cluster to join; updated when the run starts
     * @param fieldsByPath looks up the fields of all pages by path, for secrets that have not been entered yet
     */
    public AddNodeViewModel(
            PageContext context,
            NodesViewModel clusterNodes,
            Function<String, FieldModel> fieldsByPath,
            AddNode addNode,
            RunPreparedPlan runPlan,
            CheckRecoveryKit checkRecoveryKit,
            ClusterStore clusterStore) {
        this.addNode = addNode;
        this.clusterStore = clusterStore;
        this.context = context;
        this.clusterNodes = clusterNodes;
        this.draft =
                new DraftModel(ClusterDraftValidator::validate, context.draft().get());

        this.nodes = new NodesViewModel(
                context.withDraft(draft),
                spec -> addNode.inspectLeniently(spec, spec.nodes().getLast()),
                clusterNodes.ports());
        this.dryRunTask = new DryRunTask(runPlan, context.background(), context.ui());
        this.kitPassphrase = new RecoveryPassphrasePrompt(
                context, draft, clusterNodes.ports().secrets(), checkRecoveryKit);
        this.missingSecrets = new MissingSecretFields(draft, kitPassphrase, fieldsByPath, this::storeSecrets);
        nodes.preflight().stateProperty().addListener((observable, oldValue, newValue) -> {
            switch (newValue.phase()) {
                case RUNNING -> missingSecrets.reset();
                case FINISHED ->
                    missingSecrets.request(nodes.preflight().unresolvedFindings().stream()
                            .flatMap(finding -> Optional.ofNullable(finding.problem()).stream())
                            .toList());
                case NOT_RUN -> {}
            }
        });
        nodes.add();
        // Default to an agent, because adding one server to an odd number of servers does not improve fault tolerance.
        context.draft()
                .spec()
                .map(ClusterSpec::quorum)
                .filter(quorum -> quorum.isHighlyAvailable() && quorum.servers() % 2 == 1)
                .ifPresent(oddQuorum -> nodes.field("nodes.role").textProperty().set("agent"));
        index = draft.get().nodes().size() - 1;
        context.draft()
                .spec()
                .flatMap(spec -> spec.addresses().suggestNodeAddress())
                .ifPresent(address -> nodes.field("nodes.host").textProperty().set(address.toString()));
        nodes.field("nodes.host").onFocusLost(this::probeSshPort);
        nodes.field("nodes.ssh.port").onFocusLost(this::probeSshPort);
        probeSshPort();
    }

    /**
     * Sets the handler that starts the run.
     *
     * @param handler runs the prepared plan
     */
    public void onStart(Consumer<PreparedPlan> handler) {
        startHandler = handler;
    }

    /** Probes the SSH port at the entered address, where the new machine should respond. */
    private void probeSshPort() {
        Optional<Integer> port = sshPort();
        Optional<Ipv4> address = port.flatMap(valid -> Ipv4.parse(host()));
        sshReachability.set(Optional.empty());
        address.ifPresent(target -> context.background().execute(() -> {
            try {
                LocalNetwork.TcpProbeResult.State reachState = clusterNodes
                        .ports()
                        .network()
                        .probeTcp(target, port.orElseThrow(), PORT_PROBE_TIMEOUT)
                        .state();
                context.ui().execute(() -> {
                    if (host().equals(target.toString()) && sshPort().equals(port)) {
                        sshReachability.set(Optional.of(reachState));
                    }
                });
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }));
    }

    /** Returns the new node's own SSH port, or else the cluster's default. Empty if the input is not a port. */
    private Optional<Integer> sshPort() {
        String inHost =
                SshDestination.split(draft.get().nodes().get(index).host()).port();
        String own =
                inHost.isEmpty() ? draft.get().nodes().get(index).ssh().port().strip() : inHost;
        String port = own.isEmpty() ? draft.get().ssh().port().strip() : own;
        if (port.isEmpty()) {
            return Optional.of(DEFAULT_SSH_PORT);
        }
        return Optional.of(port)
                .filter(text -> text.matches("[1-9][0-9]{0,4}"))
                .map(Integer::valueOf)
                .filter(number -> number <= MAX_PORT);
    }

    private String host() {
        return SshDestination.split(nodes.field("nodes.host").textProperty().get())
                .host();
    }

    /** Advances to the next step, or shows the missing input. */
    void next() {
        switch (step.get()) {
            case CONNECTION -> {
                if (draft.spec().isPresent()) {
                    step.set(Step.CHECKS);
                    if (!nodes.preflight().isResultCurrent()) {
                        runChecks();
                    }
                } else {
                    nodes.showProblems();
                }
            }
            case CHECKS -> {
                if (missingSecrets.wasEdited() || !nodes.preflight().isResultCurrent()) {
                    runChecks();
                } else if (nodes.onPrimaryAction()) {
                    step.set(Step.REVIEW);
                    startDryRun();
                }
            }
            case REVIEW -> {
                if (missingSecrets.wasEdited()) {
                    startDryRun();
                } else {
                    verifyKitAndStart();
                }
            }
        }
    }

    /** Returns to the previous step and keeps the input. */
    void back() {
        stop();
        step.set(step.get() == Step.REVIEW ? Step.CHECKS : Step.CONNECTION);
    }

    /** Stops all background work without changing anything. */
    void stop() {
        nodes.stop();
        dryRunTask.cancel();
        kitPassphrase.stop();
    }

    /**
     * Stores the secrets. The cluster's default passwords apply to the new node unless it has its own. So first remove
     * the node's cleared secrets, then store the defaults, then store the node's own secrets.
     */
    private void storeSecrets() {
        nodes.secrets().storeFor(draft.get());
        clusterNodes.secrets().storeFor(draft.get());
        nodes.secrets().storeFor(draft.get());
    }

    private void runChecks() {
        if (nodes.preflight().stateProperty().get().phase() != PreflightViewModel.Phase.RUNNING) {
            storeSecrets();
            nodes.runPreflight(() -> {});
        }
    }

    private void startDryRun() {
        missingSecrets.reset();
        dryRun.set(DryRunResult.empty());
        reviewedPlan.set(Optional.empty());
        problems.set(List.of());
        draft.spec().ifPresent(spec -> dryRunTask.start(() -> addNode.plan(spec), this));
    }

    @Override
    public void onPlanned(PreparedPlan prepared) {
        plan = Optional.of(prepared);
    }

    @Override
    public void onEntries(PreparedPlan prepared, List<JournalEntry> entries) {
        dryRun.set(dryRun.get().with(entries, prepared));
        if (DryRunTask.containsRunEnd(entries)) {
            postponed = DeferredGitSteps.of(dryRun.get().failed(), prepared.plan());
            List<Problem> failures = dryRun.get().failed().entrySet().stream()
                    .filter(each -> !postponed.steps().contains(each.getKey()))
                    .map(Map.Entry::getValue)
                    .toList();
            missingSecrets.request(Stream.concat(failures.stream(), postponed.problems().stream())
                    .toList());
            missingSecrets.requestKitPassphrase();
            List<Problem> blockers = new ArrayList<>(failures.stream()
                    .filter(problem -> !MissingSecretFields.isSecretProblem(problem))
                    .toList());
            review().findBlocker().ifPresent(blockers::add);
            problems.set(List.copyOf(blockers));
            reviewedPlan.set(plan.map(fullPlan -> fullPlan.without(postponed.steps())));
        }
    }

    @Override
    public void onFailed(Problem problem) {
        problems.set(List.of(problem));
    }

    /** Returns the effect on the existing nodes of the changes that the dry run has found so far. */
    AddNodeImpact review() {
        List<String> existingNodes = context.draft().spec().stream()
                .flatMap(spec -> spec.nodes().stream())
                .map(NodeSpec::name)
                .toList();
        return new AddNodeImpact(
                existingNodes,
                Stream.concat(existingNodes.stream(), Stream.of("cluster"))
                        .flatMap(target -> dryRun.get().changesAt(target).stream())
                        .toList());
    }

    private void verifyKitAndStart() {
        if (canContinue()) {
            kitPassphrase.verify(() -> reviewedPlan.get().ifPresent(this::startRun));
        }
    }

    private void startRun(PreparedPlan prepared) {
        stop();
        started = true;
        previousDraft = context.draft().get();
        runSubscription = context.draft()
                .lastRunProperty()
                .subscribe((oldValue, newValue) -> keepNode = keepNode
                        || newValue.filter(run -> run.hasMadeChanges()
                                        || run.outcome()
                                                .filter(RunEvent.Outcome.READY::equals)
                                                .isPresent())
                                .isPresent());
        context.draft().set(draft.get());
        // Clear the undo history: the node is joining, so undo must not remove it from the plan.
        clusterNodes.history().clear();
        nodes.secrets().copyOverridesTo(index, clusterNodes.secrets());
        clusterNodes.secrets().storeFor(draft.get());
        startHandler.accept(prepared);
    }

    /**
     * Called when the user abandons the started run. Removes the node from the plan if the run neither changed anything
     * nor found the node already joined, for example because another Hearth instance held the cluster lock. Otherwise
     * the node would be reported missing forever. This method blocks.
     */
    public void revertIfNotJoined() {
        // Unsubscribe, because the draft outlives this dialog.
        context.ui().execute(runSubscription::unsubscribe);

        try {
            if (!keepNode && clusterStore.load(previousDraft.name()).equals(draft.get())) {
                clusterStore.save(previousDraft);
                var _ = context.draft().syncWithStore();
            }
        } catch (ProblemException e) {
            LOG.info("Cannot remove the node that did not join from the plan: {}", e.getMessage());
        }
    }

    /** Closes the dialog. Unless the run has started, nothing is changed. */
    public void cancel() {
        stop();
        if (!started) {
            kitPassphrase.clear();
        }
    }

    /** Returns whether the user can advance. */
    boolean canContinue() {
        return switch (step.get()) {
            case CONNECTION -> true;
            case CHECKS -> nodes.preflight().stateProperty().get().phase() != PreflightViewModel.Phase.RUNNING;
            case REVIEW ->
                missingSecrets.wasEdited()
                        || (reviewedPlan.get().isPresent()
                                && problems.get().isEmpty()
                                && !missingSecrets.isBlocked()
                                && !kitPassphrase.isMissing());
        };
    }

    PageContext context() {
        return context;
    }

    DraftModel draft() {
        return draft;
    }

    NodesViewModel nodes() {
        return nodes;
    }

    RecoveryPassphrasePrompt kitPassphrase() {
        return kitPassphrase;
    }

    /**
     * Returns the steps that the last dry run postponed to a later repair, such as those that need an unreachable Git
     * repository. The node can join without them.
     */
    DeferredGitSteps postponed() {
        return postponed;
    }

    MissingSecretFields missingSecrets() {
        return missingSecrets;
    }

    ObservableValue<Step> stepProperty() {
        return step;
    }

    ObservableValue<DryRunResult> dryRunProperty() {
        return dryRun;
    }

    /** The plan without its postponed steps, once the dry run has finished. */
    ObservableValue<Optional<PreparedPlan>> reviewedPlanProperty() {
        return reviewedPlan;
    }

    /** The problems that prevent the run. */
    ObservableValue<List<Problem>> problemsProperty() {
        return problems;
    }

    /** The state of the SSH port at the entered address. Empty while it is unknown. */
    ObservableValue<Optional<LocalNetwork.TcpProbeResult.State>> sshReachabilityProperty() {
        return sshReachability;
    }
}
