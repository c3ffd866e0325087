// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.nodes;

import dev.hearth.domain.cluster.ClusterDraft;
import dev.hearth.domain.cluster.ClusterDraft.Node;
import dev.hearth.domain.cluster.ClusterDraft.Ssh;
import dev.hearth.domain.problem.Field;
import dev.hearth.domain.problem.Problem;
import dev.hearth.port.Preflight;
import dev.hearth.ui.draft.DraftModel;
import dev.hearth.ui.draft.FieldModel;
import dev.hearth.ui.draft.History;
import dev.hearth.ui.trust.HostKeyCheck;
import dev.hearth.ui.wizard.PageContext;
import dev.hearth.ui.wizard.PageId;
import dev.hearth.ui.wizard.PageLogic;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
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
import javafx.beans.value.ObservableValue;

/** The nodes of the draft, one of them in the editor; and how to get into them. */
public final class NodesViewModel implements PageLogic {
    private static final Pattern NODE_FIELD = Pattern.compile("nodes\\[([0-9]+)]\\..*");

    private final PageContext context;
    private final DraftModel model;
    private final ObservableValue<List<Problem>> remarks;
    private final IntegerProperty selected = new SimpleIntegerProperty(-1);
    private final ReadOnlyObjectWrapper<List<Problem>> problems = new ReadOnlyObjectWrapper<>(List.of());
    private final ReadOnlyStringWrapper primary = new ReadOnlyStringWrapper("");
    private final Map<String, FieldModel> fields;
    private final Secrets secrets;
    private final OwnSettings beside;
    private final History<Entered> history;
    private final SimpleBooleanProperty own = new SimpleBooleanProperty(false);
    private final HostKeyCheck keys;
    private final KeyFiles keyFiles;
    private final AgentKeys agent;
    private final HostsViewModel hosts;
    private final ConnectionsViewModel connections;
    private final PreflightViewModel preflight;
    private Runnable advance = () -> {};
    private Consumer<Problem> lead = problem -> {};

    public NodesViewModel(PageContext context) {
        this(context, spec -> context.bench().preflight().inspect(spec));
    }

    /** @param look what the checks are */
    NodesViewModel(PageContext context, Preflight look) {
        this.context = context;
        this.model = context.draft();
        this.remarks = model.told(NodesViewModel::here);
        this.secrets = new Secrets(context.bench().secrets());
        this.fields = new NodeFields(model, selected, secrets).all();
        this.beside = new OwnSettings(secrets);
        this.history = new History<>(
                model,
                draft -> new Entered(
                        draft.ssh(), draft.nodes(), draft.decisions().withOwn(Set.of())),
                (draft, is) -> draft.withSsh(is.ssh())
                        .withNodes(is.nodes())
                        .withDecisions(is.decisions().withOwn(draft.decisions().own())));
        history.follows(Entered::after);
        history.ahead((was, is) -> beside.follow(was.nodes(), is.nodes()));
        model.onFollowing((was, is) -> beside.follow(was.nodes(), is.nodes()));
        model.onOpened(this::another);
        this.keys = new HostKeyCheck(context.bench().hosts(), "host-key");
        this.keyFiles = new KeyFiles(context);
        this.agent = new AgentKeys(context);
        this.hosts = new HostsViewModel(context, this);
        SshFields places = new SshFields(secrets);
        this.connections = new ConnectionsViewModel(context, keys, places);
        this.preflight = new PreflightViewModel(context, keys, places, look);
        fields.values().forEach(field -> field.onLeft(history::settle));
        field("ssh.key").onLeft(() -> lookAtKey(field("ssh.key"), true));
        field("nodes.ssh.key").onLeft(() -> lookAtOwnKey(true));
        model.draftProperty().addListener((all, was, is) -> {
            select(selected.get());
            own.set(usesOwn(selected.get()));
            judge();
        });
        model.checkedProperty().addListener((all, was, is) -> judge());
        preflight.stateProperty().addListener((all, was, is) -> {
            is.tellNodes(connections::learn);
            judge();
        });
        selected.addListener((all, was, is) -> another());
        judge();
    }

    private void lookAtKey(FieldModel field, boolean tell) {
        keyFiles.look(field.field(), field.textProperty().get(), tell);
    }

    private void lookAtOwnKey(boolean tell) {
        if (!field("nodes.ssh.key").textProperty().get().isBlank()) {
            lookAtKey(field("nodes.ssh.key"), tell);
        }
    }

    private void another() {
        fields.values().forEach(FieldModel::reread);
        own.set(usesOwn(selected.get()));
        lookAtOwnKey(false);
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
    public ObservableValue<List<Problem>> remarks() {
        return remarks;
    }

    @Override
    public ObservableValue<String> summary() {
        return model.draftProperty()
                .map(draft -> context.texts()
                        .get(
                                draft.nodes().size() == 1 ? "nodes.summary.one" : "nodes.summary",
                                Map.of("count", String.valueOf(draft.nodes().size()))));
    }

    @Override
    public Object basis(ClusterDraft draft) {
        return List.of(draft.name(), draft.network());
    }

    @Override
    public ObservableValue<String> primaryText() {
        return primary.getReadOnlyProperty();
    }

    /** A cluster begins with three servers; whoever wants fewer removes some. */
    @Override
    public void entered() {
        if (model.get().nodes().isEmpty()) {
            history.without(() -> append(3));
            select(0);
        }
        select(Math.max(0, selected.get()));
        another();
        lookAtKey(field("ssh.key"), false);
    }

    @Override
    public void left() {
        stop();
        secrets.handOver(model.get());
    }

    /** Ends whatever test or check runs, as if it had not begun; false when none does. */
    public boolean stop() {
        boolean tests = connections.stop();
        return preflight.stop() || tests;
    }

    /** Another cluster is opened: secrets, tests and checks were for the machines of the one before. */
    public void forget() {
        hosts.close();
        connections.forget();
        preflight.forget();
        secrets.forget();
        beside.forget();
        selected.set(-1);
        fields.values().forEach(FieldModel::hide);
        fields.values().forEach(FieldModel::reread);
    }

    /** Whether the node in the editor has SSH settings of its own. */
    public ObservableValue<Boolean> own() {
        return own;
    }

    /** What a node has of its own is put aside while it uses the settings of all, and comes back with them. */
    public void useOwn(boolean wanted) {
        int index = selected.get();
        if (index < 0 || wanted == own.get()) {
            return;
        }
        history.settle();
        Ssh from = beside.use(index, wanted, model.get().nodes().get(index).ssh());
        model.edit(draft -> NodeTexts.change(draft, index, node -> NodeTexts.ssh(node, from)));
        another();
        history.settle();
    }

    boolean usesOwn(int index) {
        return index >= 0
                && index < model.get().nodes().size()
                && beside.used(index, model.get().nodes().get(index));
    }

    public History<Entered> history() {
        return history;
    }

    /** Paths of keys that ask for a passphrase. */
    ReadOnlyObjectProperty<Set<String>> lockedKeys() {
        return keyFiles.lockedProperty();
    }

    AgentKeys agent() {
        return agent;
    }

    /** Machines that may become nodes. */
    public HostsViewModel hosts() {
        return hosts;
    }

    @Override
    public void showProblems() {
        fields.values().forEach(FieldModel::show);
    }

    /**
     * Goes on when the nodes were looked at and nothing stops the build, else leads to what does; looks at them before,
     * and then goes on by itself.
     */
    @Override
    public boolean primary() {
        if (preflight.then(this::goOn)) {
            return false;
        } else if (preflight.current()) {
            preflight.hindrance().ifPresent(lead);
            return preflight.passed();
        }
        check(this::goOn);
        return false;
    }

    private void goOn() {
        if (preflight.passed()) {
            advance.run();
        }
    }

    /** @param next goes to the next page, for checks that end well */
    public void onReady(Runnable next) {
        advance = next;
    }

    /** @param way leads to the field that a problem is about, on whatever page it is */
    public void onLead(Consumer<Problem> way) {
        lead = way;
    }

    /** By {@code nodes.<key>} for the node in the editor, {@code ssh.<key>} for what all share. */
    public FieldModel field(String key) {
        return Objects.requireNonNull(fields.get(key), key);
    }

    public IntegerProperty selectedProperty() {
        return selected;
    }

    public Secrets secrets() {
        return secrets;
    }

    public HostKeyCheck keys() {
        return keys;
    }

    public ConnectionsViewModel connections() {
        return connections;
    }

    public PreflightViewModel preflight() {
        return preflight;
    }

    public void select(int index) {
        selected.set(Math.min(index, model.get().nodes().size() - 1));
    }

    /** Brings the node of that field into the editor. */
    public void selectFor(Field field) {
        Matcher match = NODE_FIELD.matcher(field.path());
        if (match.matches()) {
            select(Integer.parseInt(match.group(1)));
        }
    }

    /** Adds a node with the next free name and puts it into the editor. */
    public void add() {
        history.step(() -> append(1));
    }

    private void append(int count) {
        List<Node> nodes = new ArrayList<>(model.get().nodes());
        for (int i = 0; i < count; i++) {
            nodes.add(new Node(NodeTexts.free(nodes), "", "", "server", "", Ssh.empty()));
        }
        model.edit(draft -> draft.withNodes(nodes));
        select(nodes.size() - 1);
    }

    public void remove() {
        List<Node> nodes = new ArrayList<>(model.get().nodes());
        if (selected.get() >= 0 && selected.get() < nodes.size()) {
            history.settle();
            beside.removed(selected.get(), nodes.remove(selected.get()));
            model.edit(draft -> draft.withNodes(nodes));
            history.settle();
            select(Math.min(selected.get(), nodes.size() - 1));
            another();
        }
    }

    /** Tests the node in the editor, or shows what of it is missing. */
    public void test() {
        secrets.handOver(model.get());
        if (selected.get() >= 0) {
            connections.spec(selected.get()).ifPresentOrElse(connections::test, this::showProblems);
        }
    }

    /** Tests the node in the editor, or stops its test. */
    public void testOrStop() {
        if (selected.get() < 0
                || !connections.stop(model.get().nodes().get(selected.get()).name())) {
            test();
        }
    }

    /**
     * Looks at all nodes, when they can be reached at all: else leads to what is missing. What stands on the cluster
     * may still be open.
     */
    public void check(Runnable then) {
        history.settle();
        secrets.handOver(model.get());
        model.machines().ifPresentOrElse(spec -> preflight.run(spec, then), () -> {
            showProblems();
            model.checkedProperty().get().problems().stream()
                    .filter(Problem::blocks)
                    .findFirst()
                    .ifPresent(lead);
        });
    }

    private static boolean here(String path) {
        return path.startsWith("nodes") || path.startsWith("ssh.");
    }

    private void judge() {
        List<Problem> found = new ArrayList<>(model.problems(NodesViewModel::here));
        found.addAll(preflight.problems());
        problems.set(List.copyOf(found));
        primary.set(
                preflight.current()
                        ? ""
                        : context.texts()
                                .get(
                                        preflight.stateProperty().get().phase() == PreflightViewModel.Phase.RUNNING
                                                ? "nodes.checking"
                                                : "nodes.check-and-next"));
    }
}
