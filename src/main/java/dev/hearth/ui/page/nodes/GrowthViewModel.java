// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.nodes;

import dev.hearth.domain.cluster.ClusterDraft;
import dev.hearth.domain.cluster.ClusterSpec;
import dev.hearth.domain.cluster.NodeSpec;
import dev.hearth.domain.net.Ipv4;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.engine.plan.Change;
import dev.hearth.engine.run.Entry;
import dev.hearth.engine.run.Event;
import dev.hearth.port.ClusterStore;
import dev.hearth.port.Network;
import dev.hearth.port.Preflight;
import dev.hearth.port.Preflight.Finding;
import dev.hearth.port.Preflight.Report;
import dev.hearth.ui.Workbench.Prepared;
import dev.hearth.ui.changes.Dry;
import dev.hearth.ui.changes.Looking;
import dev.hearth.ui.changes.Postponed;
import dev.hearth.ui.draft.DraftModel;
import dev.hearth.ui.draft.FieldModel;
import dev.hearth.ui.wizard.PageContext;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.beans.value.ObservableValue;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A node for a cluster that stands: where it is, whether it may join, and what that changes. It works on a draft of its
 * own, so that giving up leaves everything as it was, and going back keeps what was entered. Used on the window's
 * thread alone.
 */
public final class GrowthViewModel implements Looking.Watcher {
    private static final Logger LOG = LoggerFactory.getLogger(GrowthViewModel.class);
    private static final Duration PATIENCE = Duration.ofSeconds(1);

    /** In their order. */
    enum Step {
        WHERE,
        CHECKS,
        REVIEW
    }

    private final PageContext context;
    private final NodesViewModel main;
    private final DraftModel draft;
    private final NodesViewModel nodes;
    private final Looking looking;
    private final KitPassphrase kit;
    private final MissingSecrets missing;
    private final int index;
    private final ObjectProperty<Step> step = new SimpleObjectProperty<>(Step.WHERE);
    private final ObjectProperty<Dry> dry = new SimpleObjectProperty<>(Dry.begin());
    private final ObjectProperty<Optional<Prepared>> looked = new SimpleObjectProperty<>(Optional.empty());
    private final ObjectProperty<List<Problem>> problems = new SimpleObjectProperty<>(List.of());
    private final ObjectProperty<Optional<Network.Reach.State>> there = new SimpleObjectProperty<>(Optional.empty());
    private Optional<Prepared> planned = Optional.empty();
    private Postponed postponed = Postponed.NONE;
    private boolean begun;
    private boolean stays;
    private ClusterDraft before = ClusterDraft.empty();
    private Consumer<Prepared> start = prepared -> {};

    /**
     * @param main whose cluster it is to join; it learns of the node when that is begun
     * @param pages the fields of all pages by their paths, for secrets that nobody has given yet
     */
    public GrowthViewModel(PageContext context, NodesViewModel main, Function<String, FieldModel> pages) {
        this.context = context;
        this.main = main;
        this.draft = new DraftModel(context.bench()::check, context.draft().get());
        PageContext own = new PageContext(
                context.bench(), draft, context.texts(), context.ui(), context.background(), context.clock());
        this.nodes = new NodesViewModel(own, this::inspect);
        this.looking = new Looking(context.bench(), context.background(), context.ui());
        this.kit = new KitPassphrase(context, draft);
        this.missing = new MissingSecrets(draft, kit, pages, this::handOver);
        nodes.preflight().stateProperty().addListener((all, was, is) -> {
            switch (is.phase()) {
                case RUNNING -> missing.begin();
                case RAN ->
                    missing.ask(nodes.preflight().open().stream()
                            .flatMap(finding -> Optional.ofNullable(finding.problem()).stream())
                            .toList());
                case NOT_RUN -> {}
            }
        });
        nodes.add();
        // One server more than an odd number bears no more.
        context.draft()
                .spec()
                .map(ClusterSpec::quorum)
                .filter(quorum -> quorum.highlyAvailable() && quorum.servers() % 2 == 1)
                .ifPresent(whole -> nodes.field("nodes.role").textProperty().set("agent"));
        index = draft.get().nodes().size() - 1;
        context.draft()
                .spec()
                .flatMap(spec -> spec.addresses().forNode())
                .ifPresent(address -> nodes.field("nodes.host").textProperty().set(address.toString()));
        nodes.field("nodes.host").onLeft(this::knock);
        knock();
    }

    /** @param begin runs what was prepared */
    public void onStart(Consumer<Prepared> begin) {
        start = begin;
    }

    /** What is found on the new machine, and what the cluster says of it. */
    private Report inspect(ClusterSpec grown) throws InterruptedException {
        NodeSpec newcomer = grown.nodes().get(index);
        Report report = context.bench().preflight().inspect(grown);
        List<Finding> findings = new ArrayList<>(report.about(newcomer.name()));
        try {
            findings.addAll(context.bench().operations().newcomer(grown, newcomer));
        } catch (ProblemException e) {
            findings.add(new Finding("add.health", "", Preflight.Status.BLOCKING, "", e.problem()));
        }
        return report.with(findings);
    }

    /** Whether something is at the address already: the machine itself should be. */
    private void knock() {
        Optional<Ipv4> address = Ipv4.parse(host());
        there.set(Optional.empty());
        address.ifPresent(asked -> context.background().execute(() -> {
            try {
                Network.Reach.State found =
                        context.bench().network().tcp(asked, 22, PATIENCE).state();
                context.ui().execute(() -> {
                    if (host().equals(asked.toString())) {
                        there.set(Optional.of(found));
                    }
                });
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }));
    }

    private String host() {
        return nodes.field("nodes.host").textProperty().get().strip();
    }

    /** Goes on, or shows what is missing. */
    void next() {
        switch (step.get()) {
            case WHERE -> {
                if (draft.spec().isPresent()) {
                    step.set(Step.CHECKS);
                    if (!nodes.preflight().current()) {
                        check();
                    }
                } else {
                    nodes.showProblems();
                }
            }
            case CHECKS -> {
                if (missing.answered() || !nodes.preflight().current()) {
                    check();
                } else if (nodes.primary()) {
                    step.set(Step.REVIEW);
                    look();
                }
            }
            case REVIEW -> {
                if (missing.answered()) {
                    look();
                } else {
                    begin();
                }
            }
        }
    }

    /** What was entered stays. */
    void back() {
        end();
        step.set(step.get() == Step.REVIEW ? Step.CHECKS : Step.WHERE);
    }

    /** Nothing goes on any more, and nothing was changed. */
    void end() {
        nodes.stop();
        looking.stop();
        kit.stop();
    }

    /**
     * Passwords of all nodes hold for this one too, unless it has its own: those come last, and what was emptied of
     * them goes first.
     */
    private void handOver() {
        nodes.secrets().handOver(draft.get());
        main.secrets().handOver(draft.get());
        nodes.secrets().handOver(draft.get());
    }

    private void check() {
        if (nodes.preflight().stateProperty().get().phase() != PreflightViewModel.Phase.RUNNING) {
            handOver();
            nodes.check(() -> {});
        }
    }

    private void look() {
        missing.begin();
        dry.set(Dry.begin());
        looked.set(Optional.empty());
        problems.set(List.of());
        draft.spec()
                .ifPresent(
                        spec -> looking.begin(() -> context.bench().operations().grow(spec), this));
    }

    @Override
    public void planned(Prepared prepared) {
        planned = Optional.of(prepared);
    }

    @Override
    public void heard(Prepared prepared, List<Entry> entries) {
        dry.set(dry.get().with(entries, prepared));
        if (Looking.ended(entries)) {
            postponed = Postponed.of(dry.get().failed(), prepared.plan());
            List<Problem> refusals = dry.get().failed().entrySet().stream()
                    .filter(each -> !postponed.steps().contains(each.getKey()))
                    .map(Map.Entry::getValue)
                    .toList();
            missing.ask(Stream.concat(refusals.stream(), postponed.problems().stream())
                    .toList());
            missing.askForKit();
            List<Problem> found = new ArrayList<>(refusals.stream()
                    .filter(problem -> !MissingSecrets.asks(problem))
                    .toList());
            if (elsewhere() > 0) {
                found.add(Problem.blocking(
                        ProblemCode.OTHERS_WOULD_CHANGE,
                        Map.of("found", String.valueOf(elsewhere()), "nodes", others())));
            }
            problems.set(List.copyOf(found));
            looked.set(planned.map(all -> all.without(postponed.steps())));
        }
    }

    @Override
    public void failed(Problem problem) {
        problems.set(List.of(problem));
    }

    /** How many changes there are on the nodes that are there already, but for their firewalls. */
    int elsewhere() {
        return (int)
                onOthers().filter(change -> change.verb() != Change.Verb.OPEN).count();
    }

    /**
     * Ways that are opened into the nodes that are there already: what was left to Hearth there holds for the newcomer
     * too.
     */
    List<Change> openings() {
        return onOthers().filter(change -> change.verb() == Change.Verb.OPEN).toList();
    }

    /** Objects of the cluster whose pods start anew on all nodes. */
    String everywhere() {
        return dry.get().at("cluster").stream()
                .filter(Change::everywhere)
                .map(Change::subject)
                .collect(Collectors.joining(", "));
    }

    private Stream<Change> onOthers() {
        return context.draft().spec().stream()
                .flatMap(spec -> spec.nodes().stream())
                .flatMap(node -> dry.get().at(node.name()).stream());
    }

    /** The nodes that are there already. */
    String others() {
        return context.draft().spec().stream()
                .flatMap(spec -> spec.nodes().stream())
                .map(NodeSpec::name)
                .collect(Collectors.joining(", "));
    }

    private void begin() {
        if (mayGoOn()) {
            kit.prove(() -> looked.get().ifPresent(this::begin));
        }
    }

    private void begin(Prepared prepared) {
        end();
        begun = true;
        before = context.draft().get();
        context.draft()
                .ranProperty()
                .addListener((all, was, is) -> stays = stays
                        || is.filter(run -> run.acted()
                                        || run.outcome()
                                                .filter(Event.Outcome.READY::equals)
                                                .isPresent())
                                .isPresent());
        context.draft().set(draft.get());
        // The machine joins now: no key takes it out of the plan again.
        main.history().forget();
        nodes.secrets().hand(index, main.secrets());
        main.secrets().handOver(draft.get());
        start.accept(prepared);
    }

    /**
     * Nobody goes on with what was begun. Where that neither changed anything nor found the node in its place, as while
     * another Hearth is at work, the node is in no plan: it would be missing in the cluster for good. Blocks.
     */
    public void left() {
        ClusterStore store = context.bench().clusters();
        try {
            if (!stays && store.load(before.name()).equals(draft.get())) {
                store.save(before);
                var _ = context.draft().follow();
            }
        } catch (ProblemException e) {
            LOG.info("the plan keeps the node that did not join: {}", e.getMessage());
        }
    }

    /** The question is over: unless it was begun, everything stays as it was. */
    public void giveUp() {
        end();
        if (!begun) {
            kit.forget();
        }
    }

    /** Whether going on is possible now. */
    boolean mayGoOn() {
        return switch (step.get()) {
            case WHERE -> true;
            case CHECKS -> nodes.preflight().stateProperty().get().phase() != PreflightViewModel.Phase.RUNNING;
            case REVIEW ->
                missing.answered()
                        || (looked.get().isPresent()
                                && problems.get().isEmpty()
                                && !missing.lacking()
                                && !kit.missing());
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

    KitPassphrase kit() {
        return kit;
    }

    /** What the node does not wait for, by the last look. */
    Postponed postponed() {
        return postponed;
    }

    MissingSecrets missing() {
        return missing;
    }

    ObservableValue<Step> stepProperty() {
        return step;
    }

    ObservableValue<Dry> dryProperty() {
        return dry;
    }

    /** The plan, when all of it was looked at, without what waits. */
    ObservableValue<Optional<Prepared>> lookedProperty() {
        return looked;
    }

    /** Why it cannot be begun. */
    ObservableValue<List<Problem>> problemsProperty() {
        return problems;
    }

    /** What answers to SSH at the address that was entered; empty while it is not known. */
    ObservableValue<Optional<Network.Reach.State>> thereProperty() {
        return there;
    }
}
