// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.cluster;

import dev.hearth.domain.cluster.ClusterDraft;
import dev.hearth.domain.cluster.ClusterSpec;
import dev.hearth.domain.cluster.Concessions;
import dev.hearth.domain.cluster.LocalVolume;
import dev.hearth.domain.cluster.NodeSpec;
import dev.hearth.domain.cluster.Objections;
import dev.hearth.domain.cluster.Quorum;
import dev.hearth.domain.cluster.Role;
import dev.hearth.domain.cluster.Snapshot;
import dev.hearth.domain.cluster.Snapshots;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.domain.secret.Secret;
import dev.hearth.domain.secret.SecretRef;
import dev.hearth.text.Texts;
import dev.hearth.ui.Errand;
import dev.hearth.ui.Workbench.Prepared;
import dev.hearth.ui.changes.Looking.Making;
import dev.hearth.ui.draft.Withheld;
import dev.hearth.ui.members.Member;
import dev.hearth.ui.wizard.Inquiry;
import dev.hearth.ui.wizard.PageContext;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import javafx.beans.property.BooleanProperty;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleBooleanProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.beans.property.SimpleStringProperty;
import javafx.beans.property.StringProperty;
import javafx.beans.value.ObservableValue;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What is done to a cluster that stands: asked back first, refused before anything is changed where that can be known,
 * and then run like everything else. Used on the window's thread alone.
 */
public final class AftercareViewModel {
    private static final Logger LOG = LoggerFactory.getLogger(AftercareViewModel.class);
    private final PageContext context;
    private final ClusterViewModel cluster;
    private final ObjectProperty<Optional<Question>> question = new SimpleObjectProperty<>(Optional.empty());
    private final StringProperty chosen = new SimpleStringProperty("");
    private final StringProperty typed = new SimpleStringProperty("");
    private final StringProperty kit = new SimpleStringProperty("");
    private final StringProperty passphrase = new SimpleStringProperty("");
    private final BooleanProperty fewer = new SimpleBooleanProperty();
    private final BooleanProperty losing = new SimpleBooleanProperty();
    private final BooleanProperty ready = new SimpleBooleanProperty();
    private final ObjectProperty<List<Problem>> objections = new SimpleObjectProperty<>(List.of());
    private final Inquiry<Snapshots> snapshots;
    private final Inquiry<List<LocalVolume>> volumes;
    private final Inquiry<Prepared> preparing;
    private Runnable over = () -> {};
    private Consumer<Prepared> start = prepared -> {};

    /** What is asked, and of which cluster: the answer is for that one, whatever is opened meanwhile. */
    record Question(Errand errand, ClusterDraft draft, ClusterSpec spec) {}

    public AftercareViewModel(PageContext context, ClusterViewModel cluster) {
        this.context = context;
        this.cluster = cluster;
        this.snapshots = new Inquiry<>(context.background(), context.ui());
        this.volumes = new Inquiry<>(context.background(), context.ui());
        this.preparing = new Inquiry<>(context.background(), context.ui());
        preparing.stateProperty().addListener((all, was, is) -> is.answer().ifPresentOrElse(this::begin, this::judge));
        Stream.of(chosen, typed, kit).forEach(text -> text.addListener((all, was, is) -> judge()));
        chosen.addListener((all, was, is) -> lookForVolumes());
        volumes.stateProperty().addListener((all, was, is) -> judge());
        Stream.of(fewer, losing).forEach(tick -> tick.addListener((all, was, is) -> judge()));
        question.addListener((all, was, is) -> cluster.question(is.isPresent()));
        // A question ends with the page that it is asked on, and with the plan that it is about.
        cluster.onLeft(this::cancel);
        context.draft().draftProperty().addListener((all, was, is) -> cancel());
    }

    /** @param begin runs what was prepared */
    public void onStart(Consumer<Prepared> begin) {
        start = begin;
    }

    /** Opens the question; what was typed for another one is forgotten. */
    public void ask(Errand errand) {
        preparing.forget();
        if (errand != Errand.RESTORE) {
            chosen.set("");
            snapshots.forget();
        }
        typed.set("");
        passphrase.set("");
        fewer.set(false);
        question.set(context.draft()
                .spec()
                .map(spec -> new Question(errand, context.draft().get(), spec)));
        kit.set(spec().flatMap(spec -> Optional.ofNullable(spec.platform()))
                .map(platform -> platform.recovery().file())
                .orElse(""));
        judge();
        if (errand == Errand.SNAPSHOT && objections.get().isEmpty()) {
            spec().ifPresent(spec ->
                    snapshots.ask(() -> context.bench().operations().snapshots(spec)));
        }
    }

    /** Nothing is done. */
    public void cancel() {
        preparing.forget();
        snapshots.forget();
        volumes.forget();
        question.set(Optional.empty());
        Runnable told = over;
        over = () -> {};
        told.run();
    }

    /** @param told hears that the question which is asked now is over, however it ended */
    public void whenOver(Runnable told) {
        over = told;
    }

    /** Does what was asked for; nothing happens as long as something is missing. */
    void go() {
        question.get().filter(asked -> ready.get()).ifPresent(asked -> {
            Making making = making(asked);
            preparing.ask(() -> {
                // When others have changed the plan, this question is over.
                var _ = context.draft().follow();
                return making.prepared().as(asked.errand());
            });
        });
    }

    /** A question and its answer at once. */
    public void answer(Errand errand, String name, String confirmed, boolean acceptsFewer) {
        ask(errand);
        chosen.set(name);
        // nobody reads the list meanwhile; the removal itself asks again
        volumes.forget();
        typed.set(confirmed);
        fewer.set(acceptsFewer);
        go();
    }

    private Making making(Question asked) {
        ClusterSpec spec = asked.spec();
        String name = chosen.get();
        Concessions accepts = new Concessions(fewer.get(), losing.get());
        return switch (asked.errand()) {
            case REMOVAL ->
                () -> context.bench().operations().remove(spec, planned(spec, name), accepts, Optional.empty());
            case UNINSTALL -> () -> context.bench().operations().uninstall(spec);
            case DRILL -> () -> context.bench().operations().drill(spec);
            case KIT_CHECK -> checking(spec, Path.of(kit.get().strip()), passphrase.get());
            case REPAIR -> () -> context.bench().operations().repair(spec);
            case SEALING_KEY -> () -> context.bench().operations().newSealingKey(spec);
            case SNAPSHOT -> () -> context.bench().operations().takeSnapshot(spec);
            case RESTORE -> () -> context.bench().operations().restore(spec, name);
            case UPGRADE -> () -> context.bench().operations().upgrade(spec);
            case BUILD, GROWTH -> () -> context.bench().prepare(spec);
        };
    }

    /**
     * What was typed may be wrong, or open an old copy alone: the passphrase that the next kit is written with stays as
     * it is.
     */
    private Making checking(ClusterSpec spec, Path file, String typed) {
        if (typed.isEmpty()) {
            return () -> context.bench().operations().checkKit(spec, file, SecretRef.recoveryPassphrase());
        }
        context.bench().secrets().put(SecretRef.checkPassphrase(), Secret.of(typed));
        return () -> context.bench().operations().checkKit(spec, file, SecretRef.checkPassphrase());
    }

    /** What was accepted is about one node's volumes. */
    private void lookForVolumes() {
        losing.set(false);
        volumes.forget();
        question.get()
                .filter(asked -> asked.errand() == Errand.REMOVAL
                        && !chosen.get().isEmpty()
                        && Objections.removal(asked.spec(), chosen.get()).isEmpty())
                .ifPresent(asked -> {
                    NodeSpec leaving = planned(asked.spec(), chosen.get());
                    volumes.ask(() -> context.bench().operations().volumes(asked.spec(), leaving));
                });
    }

    private static NodeSpec planned(ClusterSpec spec, String name) {
        return spec.nodes().stream()
                .filter(each -> each.name().equals(name))
                .findFirst()
                .orElseThrow();
    }

    private void begin(Prepared prepared) {
        cancel();
        start.accept(prepared);
    }

    /** A run has ended: a removal has changed the plan that is stored, also one that failed after that. */
    public void ended() {
        cluster.outdate();
        context.background().execute(() -> {
            try {
                var _ = context.draft().follow();
            } catch (ProblemException e) {
                LOG.info("the draft does not follow what is stored: {}", e.getMessage());
            }
        });
    }

    private void judge() {
        List<Problem> against = question.get().map(this::against).orElse(List.of());
        Inquiry.State<Prepared> prepared = preparing.stateProperty().getValue();
        // What kept it from being prepared a moment ago may be mended: it can be tried again.
        objections.set(
                Stream.concat(prepared.problem().stream(), against.stream()).toList());
        ready.set(!prepared.asking()
                && against.isEmpty()
                && question.get().filter(this::complete).isPresent());
    }

    private List<Problem> against(Question asked) {
        ClusterSpec spec = asked.spec();
        List<Problem> found = new ArrayList<>();
        // Without them nobody gets into the nodes; the page says where they are entered. One that is wrong may be lost
        // for good.
        cluster.outlookProperty()
                .getValue()
                .ifPresent(seen -> seen.asked().forEach((step, problem) -> {
                    if (step.node() != null && found.isEmpty() && Withheld.secret(problem)) {
                        found.add(problem);
                    }
                }));
        switch (asked.errand()) {
            case DRILL -> Objections.drill(spec).ifPresent(found::add);
            case SEALING_KEY ->
                Objections.sealingKey(spec).or(() -> unopened(spec)).ifPresent(found::add);
            case UNINSTALL, RESTORE, UPGRADE -> Objections.wholeCluster(spec).ifPresent(found::add);
            case REMOVAL -> {
                if (!chosen.get().isEmpty()) {
                    Objections.removal(spec, chosen.get())
                            .ifPresentOrElse(
                                    found::add,
                                    () -> found.addAll(
                                            context
                                                    .bench()
                                                    .check(asked.draft().without(chosen.get()))
                                                    .problems()
                                                    .stream()
                                                    .filter(Problem::blocks)
                                                    .toList()));
                }
            }
            default -> {}
        }
        return found;
    }

    /** The new key is written into the kit: a run would come to that only after all else. */
    private Optional<Problem> unopened(ClusterSpec spec) {
        SecretRef ref = SecretRef.recoveryPassphrase();
        return context.bench()
                        .secrets()
                        .find(ref)
                        .filter(given -> !given.isEmpty())
                        .isPresent()
                ? Optional.empty()
                : Optional.of(Problem.blocking(
                        ProblemCode.KIT_PASSPHRASE_MISSING,
                        Map.of(
                                "path",
                                Objects.requireNonNull(spec.platform())
                                        .recovery()
                                        .file(),
                                "name",
                                ref.name())));
    }

    private boolean complete(Question asked) {
        ClusterSpec spec = asked.spec();
        return switch (asked.errand()) {
            case REPAIR -> cluster.dryProperty().getValue().count() > 0;
            case KIT_CHECK -> !kit.get().isBlank();
            case REMOVAL ->
                !chosen.get().isEmpty()
                        && Objections.unconfirmed(typed.get(), chosen.get()).isEmpty()
                        && (fewer.get() || !weakens())
                        && (losing.get() || nothingLost());
            case UNINSTALL -> Objections.unconfirmed(typed.get(), spec.name()).isEmpty();
            case RESTORE ->
                snapshot().isPresent()
                        && Objections.unconfirmed(typed.get(), spec.name()).isEmpty();
            case UPGRADE -> patchProperty().getValue().isPresent();
            case DRILL, SEALING_KEY, BUILD, GROWTH, SNAPSHOT -> true;
        };
    }

    /** What the servers can bear now and without the chosen node; empty while that is no server. */
    Optional<Shrinking> shrinking() {
        return spec().flatMap(spec -> spec.servers().size() < 2
                ? Optional.empty()
                : spec.servers().stream()
                        .filter(server -> server.name().equals(chosen.get()))
                        .findFirst()
                        .map(server -> new Shrinking(
                                spec.quorum(), spec.without(server).quorum())));
    }

    /** Whether fewer servers may fail when the chosen one is gone. One that is away already counts for nothing. */
    boolean weakens() {
        return shrinking()
                        .filter(quorum ->
                                quorum.after().tolerated() < quorum.before().tolerated())
                        .isPresent()
                && !away();
    }

    /**
     * As far as anybody knows: where the cluster could not be asked, the removal asks again and is refused when there
     * is something.
     */
    private boolean nothingLost() {
        Inquiry.State<List<LocalVolume>> found = volumes.stateProperty().getValue();
        return !found.asking() && found.answer().orElse(List.of()).isEmpty();
    }

    private boolean away() {
        return absent().anyMatch(member -> member.name().equals(chosen.get()));
    }

    private Stream<Member> absent() {
        return cluster.liveProperty().getValue().stream()
                .flatMap(live -> live.members().stream())
                .filter(member -> member.role() == Role.SERVER && !member.complete());
    }

    /**
     * How many more servers may fail: those that are away have failed already.
     *
     * @param left name of one that is none of them any more; empty for none
     */
    long spare(Quorum quorum, String left) {
        return Math.max(
                0,
                quorum.tolerated()
                        - absent().filter(member -> !member.name().equals(left)).count());
    }

    /** Whether the cluster says that the chosen node does not run. */
    boolean dead() {
        return cluster.liveProperty().getValue().stream()
                .flatMap(live -> live.members().stream())
                .anyMatch(member -> member.name().equals(chosen.get())
                        && member.seen()
                        && !member.ready().equals("True"));
    }

    /** @param after when the node has left */
    record Shrinking(Quorum before, Quorum after) {}

    private Optional<ClusterSpec> spec() {
        return question.get().map(Question::spec);
    }

    /** How far looking for snapshots is. */
    public ObservableValue<Inquiry.State<Snapshots>> snapshotsProperty() {
        return snapshots.stateProperty();
    }

    /** The snapshot to go back to. */
    Optional<Snapshot> snapshot() {
        return snapshots.stateProperty().getValue().answer().stream()
                .flatMap(found -> found.all().stream())
                .filter(each -> each.name().equals(chosen.get()))
                .findFirst();
    }

    /** The upgrade that there is. */
    ObservableValue<Optional<Patch>> patchProperty() {
        return cluster.outlookProperty().map(seen -> seen.flatMap(Patch::of));
    }

    ClusterViewModel cluster() {
        return cluster;
    }

    Texts texts() {
        return context.texts();
    }

    /** What is asked now. */
    ObservableValue<Optional<Question>> questionProperty() {
        return question;
    }

    /** Name of the node that is to leave, or of the snapshot to go back to; empty while none is chosen. */
    StringProperty chosenProperty() {
        return chosen;
    }

    /** The name again, so that nobody does it by mistake. */
    StringProperty typedProperty() {
        return typed;
    }

    StringProperty kitProperty() {
        return kit;
    }

    /** Of the kit; empty: the one that is known. */
    StringProperty passphraseProperty() {
        return passphrase;
    }

    /** Whether it is accepted that fewer servers may fail. */
    BooleanProperty fewerProperty() {
        return fewer;
    }

    /** The volumes that are lost with the chosen node, and how far looking for them is. */
    ObservableValue<Inquiry.State<List<LocalVolume>>> volumesProperty() {
        return volumes.stateProperty();
    }

    /** Whether it is accepted that they are. */
    BooleanProperty losingProperty() {
        return losing;
    }

    /** Whether nothing is missing. */
    ObservableValue<Boolean> readyProperty() {
        return ready;
    }

    /** Why it cannot be done as asked. */
    ObservableValue<List<Problem>> objectionsProperty() {
        return objections;
    }
}
