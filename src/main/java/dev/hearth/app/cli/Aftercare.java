// SPDX-License-Identifier: Apache-2.0
package dev.hearth.app.cli;

import dev.hearth.domain.cluster.Checked;
import dev.hearth.domain.cluster.ClusterDraft;
import dev.hearth.domain.cluster.ClusterSpec;
import dev.hearth.domain.cluster.Concessions;
import dev.hearth.domain.cluster.NodeSpec;
import dev.hearth.domain.cluster.Objections;
import dev.hearth.domain.cluster.Snapshots;
import dev.hearth.domain.cluster.Unreached;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.domain.secret.SecretRef;
import dev.hearth.engine.plan.Change;
import dev.hearth.engine.plan.StepId;
import dev.hearth.engine.run.Event;
import dev.hearth.recipe.recovery.RecoverySteps;
import dev.hearth.text.HealthText;
import dev.hearth.ui.Workbench;
import dev.hearth.ui.changes.Postponed;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** What is done to a cluster that stands. Whatever can be refused is refused before anything is changed. */
final class Aftercare {
    /** What the cluster itself says against it, before anything is changed. */
    private static final Set<ProblemCode> REFUSALS = EnumSet.of(
            ProblemCode.K3S_OTHER_MINOR,
            ProblemCode.K3S_DOWNGRADE,
            ProblemCode.SNAPSHOT_NOT_FOUND,
            ProblemCode.SNAPSHOT_SERVERS_AWAY,
            ProblemCode.LAST_SERVER,
            ProblemCode.REMOVAL_LOSES_QUORUM,
            ProblemCode.REMOVAL_WORSENS_QUORUM,
            ProblemCode.REMOVAL_DELETES_VOLUMES,
            ProblemCode.REMOVAL_LOSES_VOLUMES,
            ProblemCode.NODES_OUTSIDE_PLAN,
            ProblemCode.ADOPTED_UNSAID,
            ProblemCode.CLUSTER_NOT_BEGUN);

    /** What is said of a kit; without one of them nobody could ask. */
    private static final Set<ProblemCode> VERDICTS = EnumSet.of(
            ProblemCode.KIT_MISSING,
            ProblemCode.KIT_UNREADABLE,
            ProblemCode.KIT_DAMAGED,
            ProblemCode.KIT_PASSPHRASE_WRONG,
            ProblemCode.KIT_OF_OTHER_CLUSTER);

    private final PlanRun run;
    private final Workbench bench;
    private final ClusterSpec spec;
    private final Terminal terminal;

    Aftercare(PlanRun run, Terminal terminal) {
        this.run = run;
        this.bench = run.bench();
        this.spec = run.spec();
        this.terminal = terminal;
    }

    int remove(Path file, String name, Consent consent, Concessions concessions)
            throws ProblemException, InterruptedException {
        Optional<Problem> objection = Objections.removal(spec, name);
        if (objection.isPresent()) {
            return refused(objection.get());
        }
        Optional<Problem> unsaid = consent.missing(name);
        if (unsaid.isPresent()) {
            return refused(unsaid.get());
        }
        ClusterDraft draft = bench.planFiles().read(file).draft();
        Checked after = bench.check(draft.withNodes(draft.nodes().stream()
                .filter(node -> !node.name().strip().equals(name))
                .toList()));
        if (after.spec() == null) {
            after.problems().stream().filter(Problem::blocks).forEach(terminal::problem);
            return ExitCodes.FINDINGS;
        }
        NodeSpec leaving = spec.nodes().stream()
                .filter(node -> node.name().equals(name))
                .findFirst()
                .orElseThrow();
        AtomicBoolean returns = new AtomicBoolean();
        int code = consented(
                run.of(() -> bench.operations().remove(spec, leaving, concessions, Optional.of(file))),
                consent,
                event -> {
                    if (event instanceof Event.StepSatisfied step
                            && Unreached.in(step.evidence()).isPresent()) {
                        returns.set(true);
                    }
                });
        if (returns.get()) {
            terminal.say("removal.returns", Map.of("node", name));
        }
        if (code == ExitCodes.FAILED
                && bench.planFiles().read(file).draft().nodes().stream()
                        .noneMatch(node -> node.name().strip().equals(name))) {
            terminal.say("cli.remove.left", Map.of("node", name));
        }
        return code;
    }

    int uninstall(Consent consent) throws ProblemException, InterruptedException {
        Optional<Problem> objection = Objections.wholeCluster(spec);
        if (objection.isPresent()) {
            return refused(objection.get());
        }
        Optional<Problem> unsaid = consent.missing(spec.name());
        if (unsaid.isPresent()) {
            return refused(unsaid.get());
        }
        boolean merged = bench.kubeconfigs().merged(bench.kubeconfig(spec.name()), spec.name());
        int code = consented(run.of(() -> bench.operations().uninstall(spec)), consent);
        if (merged) {
            // the file is the person's own, so its entry is theirs to remove
            terminal.say(
                    "cli.uninstall.context",
                    Map.of(
                            "context",
                            spec.name(),
                            "file",
                            bench.kubeconfigs().defaultFile().toString()));
        }
        return code;
    }

    /** @param newKey whether the cluster gets another sealing key */
    int repair(boolean newKey, boolean dryRun) throws ProblemException, InterruptedException {
        Optional<Problem> objection = newKey ? Objections.sealingKey(spec) : Optional.empty();
        if (objection.isPresent()) {
            return refused(objection.get());
        }
        PlanRun whole = run.of(() -> newKey
                ? bench.operations().newSealingKey(spec)
                : bench.operations().repair(spec));
        if (dryRun) {
            return consented(whole, new Consent(null, true));
        }
        int code = whole.repair();
        if (newKey && code == ExitCodes.OK) {
            terminal.say(
                    "cli.repair.new-key",
                    Map.of(
                            "file",
                            Objects.requireNonNull(spec.platform()).recovery().file()));
        }
        return code;
    }

    /** @return whether all servers could be looked at, as an exit code */
    int snapshots(boolean json) throws ProblemException, InterruptedException {
        Snapshots found = bench.operations().snapshots(spec);
        new SnapshotList(terminal).print(found, bench.clock().instant(), json);
        found.unseen().values().forEach(terminal::problem);
        return found.unseen().isEmpty() ? ExitCodes.OK : ExitCodes.FAILED;
    }

    int takeSnapshot() throws ProblemException, InterruptedException {
        return run.of(() -> bench.operations().takeSnapshot(spec)).act();
    }

    int restore(String snapshot, Consent consent) throws ProblemException, InterruptedException {
        Optional<Problem> unsaid = consent.missing(spec.name());
        return unsaid.isPresent()
                ? refused(unsaid.get())
                : consented(run.of(() -> bench.operations().restore(spec, snapshot)), consent);
    }

    int upgrade(boolean dryRun) throws ProblemException, InterruptedException {
        Workbench.Prepared prepared = bench.operations().upgrade(spec);
        int code = consented(run.of(() -> prepared), new Consent(null, dryRun));
        SortedMap<String, String> components = prepared.upgrade().components();
        if (code == ExitCodes.OK && !dryRun && !components.isEmpty()) {
            terminal.say(
                    "cli.upgrade.components", Map.of("versions", HealthText.versions(components, terminal.texts())));
        }
        return code;
    }

    int drill() throws ProblemException, InterruptedException {
        Optional<Problem> objection = Objections.drill(spec);
        return objection.isPresent()
                ? refused(objection.get())
                : run.of(() -> bench.operations().drill(spec)).act();
    }

    int checkKit(Path kit) throws ProblemException, InterruptedException {
        Set<ProblemCode> failed = EnumSet.noneOf(ProblemCode.class);
        AtomicBoolean proved = new AtomicBoolean();
        int code = run.of(() -> bench.operations().checkKit(spec, kit, SecretRef.recoveryPassphrase()))
                .rehearse(
                        ExitCodes.FINDINGS,
                        failures(failed)
                                .andThen(event -> proved.compareAndSet(
                                        false,
                                        event instanceof Event.StepSatisfied step
                                                && step.step().equals(RecoverySteps.CHECK))));
        if (proved.get()) {
            // whatever else is away
            return ExitCodes.OK;
        } else if (failed.contains(ProblemCode.KIT_STALE)) {
            return ExitCodes.CHANGES;
        }
        return code == ExitCodes.FAILED && Collections.disjoint(failed, VERDICTS) ? ExitCodes.FINDINGS : code;
    }

    /** @param acceptRules whether the firewalls of the others may let it in */
    int add(NewNode joining, Path file, boolean acceptRules) throws ProblemException, InterruptedException {
        String name = joining.name;
        NodeSpec newcomer = spec.nodes().stream()
                .filter(node -> node.name().equals(name))
                .findFirst()
                .orElseThrow();
        Set<String> others = spec.nodes().stream()
                .filter(node -> !node.equals(newcomer))
                .map(NodeSpec::name)
                .collect(Collectors.toSet());
        if (!run.mayJoin(newcomer)) {
            return ExitCodes.FINDINGS;
        }
        Optional<Problem> closed = new KitProof(bench, spec)
                .against(joining.in(bench.planFiles().read(file)).draft());
        if (closed.isPresent()) {
            return refused(closed.get());
        }
        Workbench.Prepared prepared = bench.operations().grow(spec);
        List<Change> all = Collections.synchronizedList(new ArrayList<>());
        Map<StepId, Problem> failed = new ConcurrentHashMap<>();
        int looked = run.of(() -> prepared).rehearse(ExitCodes.OK, event -> {
            all.addAll(PlanRun.changes(event));
            if (event instanceof Event.StepFailed failure) {
                failed.put(failure.step(), failure.problem());
            }
        });
        Postponed later = Postponed.of(failed, prepared.plan());
        if (looked == ExitCodes.CANCELLED
                || (looked != ExitCodes.OK
                        && (failed.isEmpty() || !later.steps().equals(failed.keySet())))) {
            return looked;
        }
        List<Change> found =
                all.stream().filter(change -> others.contains(change.place())).toList();
        String everywhere =
                all.stream().filter(Change::everywhere).map(Change::subject).collect(Collectors.joining(", "));
        List<Change> openings = found.stream()
                .filter(change -> change.verb() == Change.Verb.OPEN)
                .toList();
        String changes = String.valueOf(found.size() - openings.size());
        terminal.say("cli.add.others", Map.of("changes", changes, "nodes", names(Set.of(name))));
        if (!everywhere.isEmpty()) {
            terminal.say("cli.add.everywhere", Map.of("objects", everywhere));
        }
        if (openings.size() < found.size()) {
            return refused(Problem.blocking(
                    ProblemCode.OTHERS_WOULD_CHANGE, Map.of("found", changes, "nodes", names(Set.of(name)))));
        }
        Map<String, String> rules = Map.of(
                "rules",
                String.valueOf(openings.size()),
                "nodes",
                openings.stream().map(Change::place).distinct().collect(Collectors.joining(", ")));
        if (!openings.isEmpty() && !acceptRules) {
            return refused(Problem.blocking(ProblemCode.OTHERS_LET_IN, rules).with("node", name));
        } else if (!openings.isEmpty()) {
            terminal.say("cli.add.openings", rules);
        }
        if (!failed.isEmpty()) {
            terminal.say("growth.later", Map.of());
        }
        int code = run.keeping(joining.write(bench, terminal, file))
                .of(() -> prepared.without(later.steps()))
                .act();
        if (code == ExitCodes.OK) {
            GivenSecrets.keep(bench, spec, bench.planFiles().read(file).draft(), terminal);
        }
        return code == ExitCodes.OK && failed.isEmpty() ? new CopiesOffer(run, terminal).afterGrowth(file) : code;
    }

    private static int consented(PlanRun run, Consent consent) throws ProblemException, InterruptedException {
        return consented(run, consent, event -> {});
    }

    private static int consented(PlanRun run, Consent consent, Consumer<Event> heard)
            throws ProblemException, InterruptedException {
        Set<ProblemCode> failed = EnumSet.noneOf(ProblemCode.class);
        Consumer<Event> all = failures(failed).andThen(heard);
        int code = consent.dryRun() ? run.rehearse(ExitCodes.CHANGES, all) : run.act(all);
        return failed.stream().anyMatch(REFUSALS::contains) ? ExitCodes.FINDINGS : code;
    }

    /** @param codes get the problems that steps fail with */
    private static Consumer<Event> failures(Set<ProblemCode> codes) {
        return event -> {
            if (event instanceof Event.StepFailed failure) {
                codes.add(failure.problem().code());
            }
        };
    }

    private int refused(Problem problem) {
        terminal.problem(problem);
        return ExitCodes.FINDINGS;
    }

    private String names(Set<String> without) {
        return spec.nodes().stream()
                .map(NodeSpec::name)
                .filter(node -> !without.contains(node))
                .collect(Collectors.joining(", "));
    }

    /**
     * That a person means it.
     *
     * @param typed what has to be typed again; null when nothing was
     * @param dryRun that nothing is to be done needs no word
     */
    record Consent(@Nullable String typed, boolean dryRun) {
        Optional<Problem> missing(String name) {
            return dryRun ? Optional.empty() : Objections.unconfirmed(typed, name);
        }
    }
}
