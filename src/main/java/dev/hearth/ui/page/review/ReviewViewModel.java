// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.review;

import dev.hearth.domain.cluster.ClusterDraft;
import dev.hearth.domain.cluster.ClusterSpec;
import dev.hearth.domain.cluster.Mend;
import dev.hearth.domain.cluster.NodeSpec;
import dev.hearth.domain.cluster.Quorum;
import dev.hearth.domain.problem.Field;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.domain.release.Download;
import dev.hearth.domain.release.Releases;
import dev.hearth.engine.plan.Change;
import dev.hearth.engine.run.Begun;
import dev.hearth.engine.run.Entry;
import dev.hearth.port.Supplies;
import dev.hearth.ui.Workbench.Prepared;
import dev.hearth.ui.changes.ChangeFilter;
import dev.hearth.ui.changes.ChangeWords;
import dev.hearth.ui.changes.Continued;
import dev.hearth.ui.changes.Dry;
import dev.hearth.ui.changes.Experience;
import dev.hearth.ui.changes.Forecast;
import dev.hearth.ui.changes.Looking;
import dev.hearth.ui.draft.DraftModel;
import dev.hearth.ui.wizard.Inquiry;
import dev.hearth.ui.wizard.PageContext;
import dev.hearth.ui.wizard.PageId;
import dev.hearth.ui.wizard.PageLogic;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Supplier;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import javafx.beans.property.ReadOnlyStringWrapper;
import javafx.beans.property.SimpleObjectProperty;
import javafx.beans.value.ObservableValue;

/**
 * The plan and what a dry run of it finds: looked for when the page is entered, and again when the draft has changed.
 */
public final class ReviewViewModel implements PageLogic, Looking.Watcher {
    static final Field RESTARTS = Field.of("review.restarts");

    private final PageContext context;
    private final DraftModel model;
    private final ReadOnlyObjectWrapper<State> state = new ReadOnlyObjectWrapper<>(State.none());
    private final ReadOnlyObjectWrapper<List<Problem>> problems = new ReadOnlyObjectWrapper<>(List.of());
    private final ReadOnlyStringWrapper primary = new ReadOnlyStringWrapper("");
    private final ObjectProperty<ChangeFilter> filter = new SimpleObjectProperty<>(ChangeFilter.ALL);
    /** Machines that may restart, for the plan that was looked at. */
    private final ObjectProperty<Set<String>> agreed = new SimpleObjectProperty<>(Set.of());

    private Optional<ClusterSpec> asked = Optional.empty();
    private final ChangeWords words;
    private final Inquiry<Supplies> supplies;
    private final Looking looking;
    /** What a run of this cluster left that was begun and not finished, by its journal; empty when there is none. */
    private final Inquiry<Optional<Continued>> begun;

    private Continued continued = Continued.NOTHING;
    private boolean goesOn;
    private boolean entered;
    private Runnable end = () -> {};
    private Consumer<Problem> lead = problem -> {};
    private Supplier<Optional<Problem>> checks = Optional::empty;
    private Supplier<Optional<Problem>> doubt = Optional::empty;

    public ReviewViewModel(PageContext context) {
        this.context = context;
        this.model = context.draft();
        this.words = new ChangeWords(context.texts());
        this.supplies = new Inquiry<>(context.background(), context.ui());
        this.looking = new Looking(context.bench(), context.background(), context.ui());
        this.begun = new Inquiry<>(context.background(), context.ui());
        begun.stateProperty()
                .addListener((all, was, is) -> is.answer().ifPresent(answer -> {
                    goesOn = answer.isPresent();
                    continued = answer.orElse(Continued.NOTHING).with(continued.last());
                    judge();
                }));
        model.draftProperty().addListener((all, was, is) -> judge());
        // What was found before a run, or of another cluster, is not what there is now.
        model.ranProperty().addListener((all, was, is) -> forget());
        model.onOpened(this::forget);
        model.keptProperty().addListener((all, was, is) -> {
            if (entered && is.read() != was.read()) {
                // What goes on now goes on without these passwords.
                look();
            }
        });
        judge();
    }

    private void forget() {
        rest();
        goesOn = false;
        continued = Continued.NOTHING;
        filter.set(ChangeFilter.ALL);
        set(State.none());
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
        return state.map(now -> now.phase() == Phase.LOOKED && !now.blind()
                ? context.texts()
                        .get(
                                "review.summary",
                                Map.of("count", String.valueOf(now.dry().count())))
                : "");
    }

    @Override
    public Object basis(ClusterDraft draft) {
        return draft;
    }

    @Override
    public ObservableValue<String> primaryText() {
        return primary.getReadOnlyProperty();
    }

    @Override
    public void entered() {
        entered = true;
        look();
    }

    @Override
    public void left() {
        entered = false;
        rest();
        end.run();
    }

    /** @param told when the user goes to another page: what is asked on this one ends then */
    void onLeft(Runnable told) {
        end = told;
    }

    private void rest() {
        looking.stop();
        supplies.forget();
    }

    /** @param hindrance what the checks of the machines say against a build that begins */
    public void onChecks(Supplier<Optional<Problem>> hindrance) {
        checks = hindrance;
    }

    /** @param hindrance what is unsure of what was entered, also for a build that goes on */
    public void onDoubt(Supplier<Optional<Problem>> hindrance) {
        doubt = hindrance;
    }

    /** @param way leads to the field that a problem is about, on whatever page it is */
    public void onLead(Consumer<Problem> way) {
        lead = way;
    }

    void lead(Problem problem) {
        lead.accept(problem);
    }

    /** Hands the plan that was shown to the run. */
    @Override
    public boolean primary() {
        if (state.get().prepared().isEmpty() || state.get().phase() == Phase.FAILED) {
            look();
            return false;
        }
        Optional<Problem> unchecked = unchecked();
        if (unchecked.isPresent()) {
            // Whoever is quicker than the look.
            lead(unchecked.get());
            return false;
        }
        left();
        model.preparedProperty().set(state.get().prepared());
        return true;
    }

    public ReadOnlyObjectProperty<State> stateProperty() {
        return state.getReadOnlyProperty();
    }

    public ClusterDraft draft() {
        return model.get();
    }

    /** What will be built; empty while a problem blocks. */
    Optional<ClusterSpec> spec() {
        return model.spec();
    }

    /** What the servers can bear, for the sentence about it. */
    public Optional<Quorum> quorum() {
        return model.spec().map(ClusterSpec::quorum);
    }

    /** {@code keep} or {@code overlap}. */
    public void order(String order) {
        ClusterDraft.Advanced old = model.get().advanced();
        model.edit(draft -> draft.withAdvanced(old.withOrder(order)));
        look();
    }

    /** Makes the plan and looks at every step of it, in the background; an older look is forgotten. */
    public void look() {
        rest();
        Optional<ClusterSpec> spec = model.spec();
        if (spec.isEmpty()) {
            set(State.none());
            return;
        }
        if (!spec.equals(asked)) {
            // A yes is to one plan.
            asked = spec;
            agreed.set(Set.of());
            continued = continued.with(Optional.empty());
        }
        set(new State(Phase.LOOKING, Optional.empty(), Dry.begin(), Optional.empty(), Optional.empty()));
        begun.ask(() -> {
            List<Entry> past = context.bench().past(spec.get().name());
            return Begun.since(past).map(at -> new Continued(Begun.right(past), Optional.empty()));
        });
        looking.begin(() -> Experience.in(context.bench(), context.bench().prepare(spec.get())), this);
    }

    @Override
    public void planned(Prepared prepared) {
        set(new State(Phase.LOOKING, Optional.of(prepared), Dry.begin(), Optional.empty(), Optional.empty()));
    }

    @Override
    public void failed(Problem problem) {
        set(new State(Phase.FAILED, Optional.empty(), Dry.begin(), Optional.of(problem), Optional.empty()));
    }

    @Override
    public void heard(Prepared prepared, List<Entry> entries) {
        State now = state.get();
        boolean ended = Looking.ended(entries);
        Dry dry = now.dry().with(entries, prepared);
        continued = ended ? continued.with(Optional.of(dry)) : continued;
        set(new State(
                ended ? Phase.LOOKED : now.phase(),
                Optional.of(prepared),
                dry,
                Optional.empty(),
                ended ? Optional.of(context.clock().instant()) : Optional.empty()));
        if (ended) {
            filter.set(filter.get().within(dry.changes()));
            supplies.ask(() ->
                    context.bench().operations().supplies(prepared.spec(), prepared.releases(), files(prepared, dry)));
        }
    }

    /** Machines that the plan restarts; until all of them were looked at also those that may turn out to need none. */
    public List<String> restarts() {
        State now = state.get();
        return now.phase() != Phase.LOOKING
                ? now.dry().restarts()
                : model.spec().stream()
                        .flatMap(spec -> spec.nodes().stream()
                                .filter(node -> spec.mends(node).stream().anyMatch(Mend::restarts)))
                        .map(NodeSpec::name)
                        .toList();
    }

    ReadOnlyObjectProperty<Set<String>> agreedProperty() {
        return agreed;
    }

    void agree(String node, boolean yes) {
        Set<String> all = new TreeSet<>(agreed.get());
        if (yes) {
            all.add(node);
        } else {
            all.remove(node);
        }
        agreed.set(Set.copyOf(all));
        judge();
    }

    /** What the plan brings from outside; asked when the dry run has ended. */
    public ObservableValue<Inquiry.State<Supplies>> suppliesProperty() {
        return supplies.stateProperty();
    }

    /** How long the run will take; empty until the nodes have been looked at. */
    public Optional<Forecast> forecast() {
        return forecast(state.get());
    }

    /** As it is where that is what was found. */
    Optional<Forecast> forecast(State now) {
        return now.phase() == Phase.LOOKED && !now.blind()
                ? now.prepared()
                        .map(plan -> Forecast.of(
                                plan, now.dry(), suppliesProperty().getValue().answer()))
                : Optional.empty();
    }

    /** Which changes are shown; all that is counted elsewhere stays that of the whole plan. */
    public ObjectProperty<ChangeFilter> filterProperty() {
        return filter;
    }

    /** The changes that the filter leaves, by place and component. */
    public Map<String, Map<String, List<Change>>> shown() {
        return filter.get().of(state.get().dry().changes(), words);
    }

    /** Files that the plan needs on this desktop, here already or not; of k3s those that the nodes' processors run. */
    static List<Download> files(Prepared prepared, Dry dry) {
        Releases releases = prepared.releases();
        String here = dry.evidence("desktop/download-k3s").orElse("");
        List<Download> all = new ArrayList<>(List.of(releases.k3s().installer()));
        releases.k3s().binary().entrySet().stream()
                .sorted(Map.Entry.comparingByKey())
                .filter(binary -> dry.downloads().contains(binary.getValue().name())
                        || here.contains(binary.getKey().id()))
                .map(Map.Entry::getValue)
                .forEach(all::add);
        Optional.ofNullable(prepared.spec().platform())
                .ifPresent(platform -> all.addAll(releases.manifests(platform.highAvailability())));
        return List.copyOf(all);
    }

    private void set(State now) {
        state.set(now);
        judge();
    }

    private void judge() {
        List<Problem> found = new ArrayList<>(model.checkedProperty().get().problems());
        doubt.get().ifPresent(found::add);
        state.get().problem().ifPresent(found::add);
        found.addAll(state.get().dry().problems());
        if (state.get().phase() == Phase.LOOKED || state.get().phase() == Phase.FAILED) {
            unchecked().ifPresent(found::add);
        }
        // The command line tells it before each run; here it stands above the button.
        model.spec()
                .flatMap(spec -> Optional.ofNullable(spec.platform()))
                .flatMap(platform -> platform.recovery().open())
                .ifPresent(found::add);
        List<String> open =
                restarts().stream().filter(node -> !agreed.get().contains(node)).toList();
        if (!open.isEmpty()) {
            found.add(Problem.blocking(ProblemCode.RESTART_UNCONFIRMED, Map.of("nodes", String.join(", ", open)))
                    .at(RESTARTS));
        }
        problems.set(found.stream()
                .distinct()
                .sorted(Comparator.comparing(Problem::severity))
                .toList());
        primary.set(begun() ? left(state.get()) : build(model.get().nodes().size()));
    }

    /** What was begun goes on as it is; a machine that is new to it is checked as at first. */
    private Optional<Problem> unchecked() {
        return begun() && asked.filter(continued::on).isPresent() ? Optional.empty() : checks.get();
    }

    /**
     * Another computer has no journal, but the nodes have what was done there. While they are looked at again, what was
     * known holds.
     */
    private boolean begun() {
        goesOn |= state.get().dry().begun();
        return goesOn;
    }

    private String build(int nodes) {
        return context.texts()
                .get(nodes == 1 ? "review.build.one" : "review.build", Map.of("count", String.valueOf(nodes)));
    }

    private String left(State now) {
        int left = now.phase() == Phase.LOOKED && now.dry().problems().isEmpty()
                ? now.dry().count()
                : 0;
        return context.texts()
                .get(
                        left == 0 ? "review.continue" : left == 1 ? "review.continue.one" : "review.continue.left",
                        Map.of("count", String.valueOf(left)));
    }

    /** How far looking is. */
    public enum Phase {
        /** The draft is not complete. */
        NONE,
        LOOKING,
        LOOKED,
        /** There is no plan. */
        FAILED
    }

    /**
     * @param prepared the plan, when there is one
     * @param problem why there is none
     * @param at when looking ended
     */
    public record State(
            Phase phase, Optional<Prepared> prepared, Dry dry, Optional<Problem> problem, Optional<Instant> at) {
        /** Whether a problem kept all that there may be to do from being seen. */
        boolean blind() {
            return dry.count() == 0 && !dry.problems().isEmpty();
        }

        static State none() {
            return new State(Phase.NONE, Optional.empty(), Dry.begin(), Optional.empty(), Optional.empty());
        }
    }
}
