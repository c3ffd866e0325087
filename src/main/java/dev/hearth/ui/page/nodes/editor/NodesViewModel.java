// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.nodes.editor;

import dev.hearth.domain.cluster.ClusterDraft;
import dev.hearth.domain.cluster.ClusterDraft.Node;
import dev.hearth.domain.cluster.ClusterDraft.Ssh;
import dev.hearth.domain.problem.FieldPath;
import dev.hearth.domain.problem.Problem;
import dev.hearth.port.Preflight;
import dev.hearth.support.OperatingSystem;
import dev.hearth.ui.draft.DraftModel;
import dev.hearth.ui.draft.FieldModel;
import dev.hearth.ui.draft.UndoHistory;
import dev.hearth.ui.hostkey.HostKeyConfirmation;
import dev.hearth.ui.page.nodes.preflight.PreflightViewModel;
import dev.hearth.ui.page.nodes.ssh.NodeDraftEdits;
import dev.hearth.ui.page.nodes.ssh.NodeSecrets;
import dev.hearth.ui.page.nodes.ssh.SshAgentKeys;
import dev.hearth.ui.page.nodes.ssh.SshConnectionTestViewModel;
import dev.hearth.ui.page.nodes.ssh.SshKeyFileCheck;
import dev.hearth.ui.page.nodes.ssh.SshKeySetupCommands;
import dev.hearth.ui.page.nodes.ssh.SshProblemFields;
import dev.hearth.ui.wizard.PageContext;
import dev.hearth.ui.wizard.PageId;
import dev.hearth.ui.wizard.PageModel;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javafx.beans.property.IntegerProperty;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import javafx.beans.property.ReadOnlyStringWrapper;
import javafx.beans.property.SimpleBooleanProperty;
import javafx.beans.property.SimpleIntegerProperty;
import javafx.beans.property.SimpleStringProperty;
import javafx.beans.value.ObservableValue;

/** Edits the nodes of the draft and their SSH access, and tracks the node selected in the editor. */
public final class NodesViewModel implements PageModel {
    private static final Pattern NODE_FIELD = Pattern.compile("nodes\\[([0-9]+)]\\..*");

    private final PageContext context;
    private final NodeEditorPorts editorPorts;
    private final DraftModel model;
    private final ObservableValue<List<Problem>> remarks;
    private final IntegerProperty selected = new SimpleIntegerProperty(-1);
    private final ReadOnlyObjectWrapper<List<Problem>> problems = new ReadOnlyObjectWrapper<>(List.of());
    private final ReadOnlyStringWrapper primaryText = new ReadOnlyStringWrapper("");
    private final SimpleStringProperty summary = new SimpleStringProperty("");
    private final Map<String, FieldModel> fields;
    private final NodeSecrets secrets;
    private final SshOverrideStore overrides;
    private final UndoHistory<NodesUndoState> history;
    private final SimpleBooleanProperty overriding = new SimpleBooleanProperty(false);
    private final HostKeyConfirmation hostKeyCheck;
    private final SshKeyFileCheck keyFiles;
    private final SshAgentKeys agentKeys;
    private final HostPickerViewModel hostPicker;
    private final SshConnectionTestViewModel connections;
    private final PreflightViewModel preflight;
    /** The hosts that the last preflight report is about, by node name. */
    private final Map<String, String> measuredHosts = new HashMap<>();

    /** Whether the user has left the page without a current preflight result. */
    private boolean checksSkipped;

    private Runnable advance = () -> {};
    private Consumer<Problem> problemNavigator = problem -> {};

    /**
     * Creates the view model.
     *
     * @param checks the preflight checks to run
     */
    public NodesViewModel(PageContext context, Preflight checks, NodeEditorPorts editorPorts) {
        this.editorPorts = editorPorts;
        this.context = context;
        this.model = context.draft();
        this.remarks = model.reportedProblems(NodesViewModel::isNodesField);
        this.secrets = new NodeSecrets(editorPorts.secrets());
        this.fields = new NodeFieldModels(model, selected, secrets).all();
        this.overrides = new SshOverrideStore(secrets);
        this.history = new UndoHistory<>(
                model,
                draft -> new NodesUndoState(
                        draft.ssh(), draft.nodes(), draft.decisions().withKnownDevices(Set.of())),
                (draft, newValue) -> draft.withSsh(newValue.ssh())
                        .withNodes(newValue.nodes())
                        .withDecisions(newValue.decisions()
                                .withKnownDevices(draft.decisions().knownDeviceIds())));
        history.setCommitRule(NodesUndoState::dropStaleDecisions);
        history.onBeforeRestore((oldValue, newValue) -> overrides.onNodesChanged(oldValue.nodes(), newValue.nodes()));
        model.onExternalChange((oldValue, newValue) -> overrides.onNodesChanged(oldValue.nodes(), newValue.nodes()));
        model.onOpened(this::reloadEditor);
        this.hostKeyCheck = new HostKeyConfirmation(editorPorts.hosts(), "host-key");
        this.keyFiles = new SshKeyFileCheck(context, editorPorts.hosts());
        this.agentKeys = new SshAgentKeys(context, editorPorts.ssh());
        this.hostPicker = new HostPickerViewModel(
                context, this, editorPorts.ssh(), editorPorts.network(), editorPorts.scanner(), editorPorts.vendors());
        SshProblemFields problemFields = new SshProblemFields(secrets);
        this.connections = new SshConnectionTestViewModel(context, hostKeyCheck, problemFields, editorPorts.hosts());
        this.preflight = new PreflightViewModel(context, hostKeyCheck, problemFields, checks);
        fields.values().forEach(field -> field.onFocusLost(history::commit));
        field("ssh.key").onFocusLost(() -> checkKeyFile(field("ssh.key"), true));
        field("nodes.ssh.key").onFocusLost(() -> checkOverrideKeyFile(true));
        model.draftProperty().addListener((observable, oldValue, newValue) -> {
            select(selected.get());
            overriding.set(hasOverrides(selected.get()));
            recompute();
        });
        model.validationProperty().addListener((observable, oldValue, newValue) -> recompute());
        preflight.stateProperty().addListener((observable, oldValue, newValue) -> {
            newValue.forEachConnectionResult(connections::recordResult);
            newValue.checkedSpec()
                    .ifPresent(spec -> spec.nodes()
                            .forEach(node ->
                                    measuredHosts.put(node.name(), node.access().host())));
            recompute();
        });
        selected.addListener((observable, oldValue, newValue) -> reloadEditor());
        recompute();
    }

    private void checkKeyFile(FieldModel field, boolean report) {
        keyFiles.check(field.field(), field.textProperty().get(), report);
    }

    private void checkOverrideKeyFile(boolean report) {
        if (!field("nodes.ssh.key").textProperty().get().isBlank()) {
            checkKeyFile(field("nodes.ssh.key"), report);
        }
    }

    private void reloadEditor() {
        fields.values().forEach(FieldModel::reload);
        overriding.set(hasOverrides(selected.get()));
        checkOverrideKeyFile(false);
    }

    @Override
    public PageId id() {
        return PageId.NODES;
    }

    @Override
    public ObservableValue<List<Problem>> problems() {
        return problems.getReadOnlyProperty();
    }

    @Override
    public ObservableValue<List<Problem>> nonBlockingErrors() {
        return remarks;
    }

    @Override
    public ObservableValue<String> summary() {
        return summary;
    }

    @Override
    public Object upstreamInputs(ClusterDraft draft) {
        return List.of(draft.name(), draft.network());
    }

    @Override
    public ObservableValue<String> primaryText() {
        return primaryText.getReadOnlyProperty();
    }

    /** Adds three servers if the draft has no nodes yet. The user can remove some. */
    @Override
    public void onEnter() {
        if (model.get().nodes().isEmpty()) {
            history.runUntracked(() -> append(3));
            select(0);
        }
        select(Math.max(0, selected.get()));
        reloadEditor();
        checkKeyFile(field("ssh.key"), false);
    }

    @Override
    public void onLeave() {
        stop();
        checksSkipped =
                !preflight.isResultCurrent() && model.lastRunProperty().get().isEmpty();
        updateSummary();
        secrets.storeFor(model.get());
    }

    /** Stops all running tests and checks and restores their previous state. Returns false if none was running. */
    public boolean stop() {
        boolean stoppedTests = connections.stop();
        return preflight.stop() || stoppedTests;
    }

    /** Discards secrets, test results and findings when another cluster is opened. */
    public void reset() {
        checksSkipped = false;
        hostPicker.close();
        connections.reset();
        preflight.reset();
        secrets.clear();
        overrides.clear();
        selected.set(-1);
        fields.values().forEach(FieldModel::markUntouched);
        fields.values().forEach(FieldModel::reload);
    }

    /** Whether the selected node overrides the default SSH settings. */
    public ObservableValue<Boolean> overridingProperty() {
        return overriding;
    }

    /**
     * Switches between the defaults and the node's overrides. Overrides are set aside while the defaults apply, and
     * restored afterwards.
     */
    public void setOverriding(boolean enabled) {
        int index = selected.get();
        if (index < 0 || enabled == overriding.get()) {
            return;
        }
        history.commit();
        Ssh settings = overrides.setOverriding(
                index, enabled, model.get().nodes().get(index).ssh());
        model.edit(draft -> NodeDraftEdits.editNode(draft, index, node -> NodeDraftEdits.withSsh(node, settings)));
        reloadEditor();
        history.commit();
    }

    boolean hasOverrides(int index) {
        return index >= 0
                && index < model.get().nodes().size()
                && overrides.hasOverrides(index, model.get().nodes().get(index));
    }

    public UndoHistory<NodesUndoState> history() {
        return history;
    }

    /** The paths of the passphrase-protected keys. */
    ReadOnlyObjectProperty<Set<String>> protectedKeysProperty() {
        return keyFiles.protectedPathsProperty();
    }

    /** Returns what a preflight check last measured on the node, or empty if it has not run on this host. */
    Optional<String> measuredValue(Node node, String check) {
        PreflightViewModel.State state = preflight.stateProperty().get();
        String name = node.name().strip();
        return state.report().stream()
                .filter(report -> node.host().strip().equals(measuredHosts.get(name)))
                .flatMap(report -> report.findings().stream())
                .filter(finding ->
                        finding.check().equals(check) && finding.node().equals(name))
                .map(Preflight.Finding::found)
                .filter(found -> !found.isEmpty())
                .findFirst();
    }

    List<String> keySetupCommands() {
        return SshKeySetupCommands.of(model.get(), OperatingSystem.current());
    }

    /** Goes to the next page without contacting the nodes. The checks must still pass before the build. */
    public void skipChecks() {
        advance.run();
    }

    SshAgentKeys agentKeys() {
        return agentKeys;
    }

    /** Returns the picker for hosts that can be added as nodes. */
    public HostPickerViewModel hostPicker() {
        return hostPicker;
    }

    @Override
    public void showProblems() {
        fields.values().forEach(FieldModel::markTouched);
    }

    /**
     * Allows advancing if the preflight checks passed, and otherwise navigates to the blocking problem. If the results
     * are out of date, runs the checks and advances automatically on success.
     */
    @Override
    public boolean onPrimaryAction() {
        if (preflight.setOnFinished(this::advanceIfPassed)) {
            return false;
        } else if (preflight.isResultCurrent()) {
            preflight.findBlocker().ifPresent(problemNavigator);
            return preflight.hasPassed();
        }
        runPreflight(this::advanceIfPassed);
        return false;
    }

    private void advanceIfPassed() {
        if (preflight.hasPassed()) {
            advance.run();
        }
    }

    /**
     * Sets the navigation callback.
     *
     * @param next advances to the next page after successful checks
     */
    public void onReady(Runnable next) {
        advance = next;
    }

    /**
     * Sets the problem navigator.
     *
     * @param navigator navigates to a problem's field, on whichever page it is
     */
    public void onNavigateToProblem(Consumer<Problem> navigator) {
        problemNavigator = navigator;
    }

    /** Returns a field: {@code nodes.<key>} for the selected node or {@code ssh.<key>} for the defaults. */
    public FieldModel field(String key) {
        return Objects.requireNonNull(fields.get(key), key);
    }

    public IntegerProperty selectedProperty() {
        return selected;
    }

    public NodeSecrets secrets() {
        return secrets;
    }

    public HostKeyConfirmation hostKeyCheck() {
        return hostKeyCheck;
    }

    public SshConnectionTestViewModel connections() {
        return connections;
    }

    public PreflightViewModel preflight() {
        return preflight;
    }

    public void select(int index) {
        selected.set(Math.min(index, model.get().nodes().size() - 1));
    }

    /** Selects the node to which the field belongs. */
    public void selectFor(FieldPath field) {
        Matcher matcher = NODE_FIELD.matcher(field.path());
        if (matcher.matches()) {
            select(Integer.parseInt(matcher.group(1)));
        }
    }

    /** Adds a node with the next free name and selects it. */
    public void add() {
        history.runAsStep(() -> append(1));
    }

    private void append(int count) {
        List<Node> nodes = new ArrayList<>(model.get().nodes());
        for (int i = 0; i < count; i++) {
            nodes.add(new Node(NodeDraftEdits.nextFreeName(nodes), "", "", "server", "", Ssh.empty()));
        }
        model.edit(draft -> draft.withNodes(nodes));
        select(nodes.size() - 1);
    }

    public void remove() {
        List<Node> nodes = new ArrayList<>(model.get().nodes());
        if (selected.get() >= 0 && selected.get() < nodes.size()) {
            history.commit();
            overrides.onRemoved(selected.get(), nodes.remove(selected.get()));
            model.edit(draft -> draft.withNodes(nodes));
            history.commit();
            select(Math.min(selected.get(), nodes.size() - 1));
            reloadEditor();
        }
    }

    /** Tests the connection to the selected node, or shows its missing input. */
    public void testConnection() {
        secrets.storeFor(model.get());
        if (selected.get() >= 0) {
            connections.spec(selected.get()).ifPresentOrElse(connections::test, this::showProblems);
        }
    }

    /** Tests the connection to the selected node, or stops its running test. */
    public void toggleConnectionTest() {
        if (selected.get() < 0
                || !connections.stop(model.get().nodes().get(selected.get()).name())) {
            testConnection();
        }
    }

    /**
     * Runs the preflight checks on all nodes, or navigates to the input that is missing to reach them. The platform
     * settings may still be incomplete.
     */
    public void runPreflight(Runnable onFinished) {
        history.commit();
        secrets.storeFor(model.get());
        model.controlPlaneSpec().ifPresentOrElse(spec -> preflight.start(spec, onFinished), () -> {
            showProblems();
            model.validationProperty().get().problems().stream()
                    .filter(Problem::isBlocking)
                    .findFirst()
                    .ifPresent(problemNavigator);
        });
    }

    private static boolean isNodesField(String path) {
        return path.startsWith("nodes") || path.startsWith("ssh.");
    }

    private void updateSummary() {
        int count = model.get().nodes().size();
        String nodes = context.texts()
                .get(count == 1 ? "nodes.summary.one" : "nodes.summary", Map.of("count", String.valueOf(count)));
        summary.set(checksSkipped ? context.texts().get("nodes.summary.unchecked", Map.of("nodes", nodes)) : nodes);
    }

    private void recompute() {
        checksSkipped &= !preflight.isResultCurrent();
        updateSummary();
        List<Problem> found = new ArrayList<>(model.problems(NodesViewModel::isNodesField));
        found.addAll(preflight.problems());
        problems.set(List.copyOf(found));
        primaryText.set(
                preflight.isResultCurrent()
                        ? ""
                        : context.texts()
                                .get(
                                        preflight.stateProperty().get().phase() == PreflightViewModel.Phase.RUNNING
                                                ? "nodes.checking"
                                                : "nodes.check-and-next"));
    }

    /** Returns the dependencies of this editor, so that a dialog can create another editor for a draft of its own. */
    public NodeEditorPorts ports() {
        return editorPorts;
    }
}
