// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.welcome;

import dev.hearth.domain.cluster.ClusterDraft;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.engine.run.Begun;
import dev.hearth.port.ClusterStore.Saved;
import dev.hearth.port.PlanFiles;
import dev.hearth.ui.wizard.Desktop;
import dev.hearth.ui.wizard.PageContext;
import dev.hearth.ui.wizard.PageId;
import dev.hearth.ui.wizard.PageLogic;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import javafx.beans.property.SimpleObjectProperty;
import javafx.beans.property.SimpleStringProperty;
import javafx.beans.value.ObservableValue;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The clusters that there are, and the ways to begin. */
public final class WelcomeViewModel implements PageLogic {
    private static final Logger LOG = LoggerFactory.getLogger(WelcomeViewModel.class);
    private final PageContext context;
    private final Desktop desktop;
    private final Runnable practice;
    private final ReadOnlyObjectWrapper<List<Saved>> recent = new ReadOnlyObjectWrapper<>(List.of());
    private final ReadOnlyObjectWrapper<Map<String, Instant>> begun = new ReadOnlyObjectWrapper<>(Map.of());
    private final ReadOnlyObjectWrapper<List<Problem>> unread = new ReadOnlyObjectWrapper<>(List.of());
    private final ReadOnlyObjectWrapper<List<Problem>> problems = new ReadOnlyObjectWrapper<>(List.of());
    private final ObjectProperty<Optional<Way>> asked = new SimpleObjectProperty<>(Optional.empty());
    private Consumer<Opening> begin = opening -> {};

    /** @param practice opens the practice homelab */
    public WelcomeViewModel(PageContext context, Desktop desktop, Runnable practice) {
        this.context = context;
        this.desktop = desktop;
        this.practice = practice;
    }

    @Override
    public PageId id() {
        return PageId.WELCOME;
    }

    @Override
    public ObservableValue<List<Problem>> problems() {
        return problems.getReadOnlyProperty();
    }

    @Override
    public ObservableValue<String> primaryText() {
        return new SimpleStringProperty(HIDDEN);
    }

    public void onBegin(Consumer<Opening> next) {
        begin = next;
    }

    /**
     * What to go on with.
     *
     * @param kept the plan of this cluster that is kept; empty when it is new
     * @param stage how far the cluster is, as far as this computer knows
     */
    public record Opening(ClusterDraft draft, Optional<ClusterDraft> kept, Stage stage) {
        /** Nothing was done with it yet. */
        public static Opening fresh(ClusterDraft draft) {
            return new Opening(draft, Optional.empty(), Stage.PLANNED);
        }
    }

    /** How far a cluster is. */
    public enum Stage {
        /** Nothing was changed for it yet. */
        PLANNED,
        /** A run changed something, and none came to its end. */
        BEGUN,
        /** It stands. */
        BUILT
    }

    /** A way to a cluster that is not in the list, which has to be asked about first. */
    public enum Way {
        /** Other hands made it. */
        ADOPTION,
        /** Another computer did, and there is its recovery kit. */
        KIT;

        /** As in text keys ({@code welcome.open.<id>}) and ids. */
        public String id() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** @param hindrance why nothing else is opened; empty when it is */
    public void hold(Optional<Problem> hindrance) {
        problems.set(hindrance.stream().toList());
    }

    void ask(Way way) {
        problems.set(List.of());
        asked.set(Optional.of(way));
    }

    /** Nothing is asked any more. */
    public void cancel() {
        asked.set(Optional.empty());
    }

    /** What is asked about now. */
    ObservableValue<Optional<Way>> askedProperty() {
        return asked;
    }

    /** Reads the list of clusters in the background. */
    @Override
    public void entered() {
        context.background().execute(() -> {
            try {
                List<Saved> found = context.bench().clusters().list();
                List<Problem> left = context.bench().clusters().unread().stream()
                        .map(WelcomeViewModel::warning)
                        .toList();
                Map<String, Instant> open = new HashMap<>();
                found.forEach(saved -> begun(saved).ifPresent(since -> open.put(saved.name(), since)));
                context.ui().execute(() -> {
                    begun.set(Map.copyOf(open));
                    recent.set(List.copyOf(found));
                    unread.set(left);
                });
            } catch (ProblemException e) {
                context.ui().execute(() -> problems.set(List.of(e.problem())));
            }
        });
    }

    public ReadOnlyObjectProperty<List<Saved>> recentProperty() {
        return recent.getReadOnlyProperty();
    }

    /** By the names of those in the list that a run changed something for and none finished: when it began. */
    public ReadOnlyObjectProperty<Map<String, Instant>> begunProperty() {
        return begun.getReadOnlyProperty();
    }

    /** Reads its journal; one that cannot be read keeps nobody from the cluster. */
    private Optional<Instant> begun(Saved saved) {
        try {
            return saved.builtAt().isPresent()
                    ? Optional.empty()
                    : Begun.since(context.bench().past(saved.name()));
        } catch (ProblemException e) {
            LOG.info("whether {} was begun is not known: {}", saved.name(), e.getMessage());
            return Optional.empty();
        }
    }

    private Stage stage(Saved saved) {
        return saved.builtAt().isPresent() ? Stage.BUILT : begun(saved).isPresent() ? Stage.BEGUN : Stage.PLANNED;
    }

    /** What is kept but could not be read, or is of a newer Hearth; known when the list is. */
    public ReadOnlyObjectProperty<List<Problem>> unreadProperty() {
        return unread.getReadOnlyProperty();
    }

    /** It keeps nobody from anything else. */
    private static Problem warning(Problem problem) {
        return Problem.warning(problem.code(), problem.args()).detail(problem.detail());
    }

    public void create() {
        problems.set(List.of());
        begin.accept(Opening.fresh(context.bench().firstDraft()));
    }

    public void practise() {
        practice.run();
    }

    public void open(Saved saved) {
        context.background().execute(() -> {
            try {
                ClusterDraft draft = context.bench().clusters().load(saved.name());
                Stage stage = stage(saved);
                context.ui().execute(() -> begin.accept(new Opening(draft, Optional.of(draft), stage)));
            } catch (ProblemException e) {
                context.ui().execute(() -> problems.set(List.of(e.problem())));
                // It is set aside by now, so that the list is another.
                entered();
            }
        });
    }

    /** Asks for a plan file and reads it. */
    public void openFile() {
        String title = context.texts().get("welcome.open.file").replace("_", "");
        desktop.openPlan(title, context.texts().get("welcome.open.kind")).ifPresent(this::openFile);
    }

    /** Reads a plan file; one with mistakes is not begun with: they are told first. */
    public void openFile(Path file) {
        context.background().execute(() -> {
            try {
                PlanFiles.Read read = context.bench().planFiles().read(file);
                Opening opening = opening(read.draft());
                context.ui().execute(() -> {
                    problems.set(new ArrayList<>(read.problems()));
                    if (read.problems().isEmpty()) {
                        begin.accept(opening);
                    }
                });
            } catch (ProblemException e) {
                context.ui().execute(() -> problems.set(List.of(e.problem())));
            }
        });
    }

    /**
     * The plan of a cluster that is in the list is opened as that one; another plan of the same name has none of its
     * machines.
     */
    private Opening opening(ClusterDraft draft) throws ProblemException {
        Optional<Saved> saved = context.bench().clusters().list().stream()
                .filter(some -> some.name().strip().equals(draft.name().strip()))
                .findFirst();
        if (saved.isEmpty()) {
            return Opening.fresh(draft);
        }
        ClusterDraft kept = context.bench().clusters().load(saved.get().name());
        List<String> machines =
                kept.nodes().stream().map(node -> node.host().strip()).toList();
        boolean same = draft.nodes().stream()
                .anyMatch(node -> machines.contains(node.host().strip()));
        return same ? new Opening(draft, Optional.of(kept), stage(saved.get())) : Opening.fresh(draft);
    }
}
