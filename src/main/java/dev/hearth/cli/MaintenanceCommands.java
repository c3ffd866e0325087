// SPDX-License-Identifier: Apache-2.0
package dev.hearth.cli;

import dev.hearth.domain.cluster.AcceptedRisks;
import dev.hearth.domain.cluster.ClusterDraft;
import dev.hearth.domain.cluster.ClusterSpec;
import dev.hearth.domain.cluster.EtcdSnapshotListing;
import dev.hearth.domain.cluster.NodeSpec;
import dev.hearth.domain.cluster.OperationPreconditions;
import dev.hearth.domain.cluster.UnreachableNodeEvidence;
import dev.hearth.domain.cluster.ValidationResult;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.domain.secret.SecretRef;
import dev.hearth.engine.plan.PlannedChange;
import dev.hearth.engine.plan.StepId;
import dev.hearth.engine.state.RunEvent;
import dev.hearth.i18n.HealthText;
import dev.hearth.provision.recovery.RecoverySteps;
import dev.hearth.ui.Workbench;
import dev.hearth.ui.dryrun.DeferredSteps;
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

/** Implements the commands for an existing cluster. All preconditions are checked before anything is changed. */
final class MaintenanceCommands {
    /** Problems that mean that the cluster's state ruled out the operation before any change. */
    private static final Set<ProblemCode> REFUSAL_CODES = EnumSet.of(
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

    /** Problems that describe the recovery kit itself. Any other failure means that the kit could not be checked. */
    private static final Set<ProblemCode> KIT_RESULT_CODES = EnumSet.of(
            ProblemCode.KIT_MISSING,
            ProblemCode.KIT_UNREADABLE,
            ProblemCode.KIT_DAMAGED,
            ProblemCode.KIT_PASSPHRASE_WRONG,
            ProblemCode.KIT_OF_OTHER_CLUSTER);

    private final PlanRunner run;
    private final Workbench workbench;
    private final ClusterSpec spec;
    private final Terminal terminal;

    MaintenanceCommands(PlanRunner run, Terminal terminal) {
        this.run = run;
        this.workbench = run.workbench();
        this.spec = run.spec();
        this.terminal = terminal;
    }

    int removeNode(Path file, String name, Confirmation confirmation, AcceptedRisks acceptedRisks)
            throws ProblemException, InterruptedException {
        Optional<Problem> violation = OperationPreconditions.checkNodeRemoval(spec, name);
        if (violation.isPresent()) {
            return refuse(violation.get());
        }
        Optional<Problem> unconfirmed = confirmation.check(name);
        if (unconfirmed.isPresent()) {
            return refuse(unconfirmed.get());
        }
        ClusterDraft draft = workbench.planFiles().read(file).draft();
        ValidationResult validation = workbench.check(draft.withNodes(draft.nodes().stream()
                .filter(node -> !node.name().strip().equals(name))
                .toList()));
        if (validation.spec() == null) {
            validation.problems().stream().filter(Problem::isBlocking).forEach(terminal::printProblem);
            return ExitCodes.FINDINGS;
        }
        NodeSpec removedNode = spec.nodes().stream()
                .filter(node -> node.name().equals(name))
                .findFirst()
                .orElseThrow();
        AtomicBoolean mayRejoin = new AtomicBoolean();
        int exitCode = runConfirmed(
                run.withPlan(
                        () -> workbench.operations().removeNode(spec, removedNode, acceptedRisks, Optional.of(file))),
                confirmation,
                event -> {
                    if (event instanceof RunEvent.StepSatisfied step
                            && UnreachableNodeEvidence.parseNodeName(step.evidence())
                                    .isPresent()) {
                        mayRejoin.set(true);
                    }
                });
        if (mayRejoin.get()) {
            terminal.printMessage("removal.returns", Map.of("node", name));
        }
        if (exitCode == ExitCodes.FAILED
                && workbench.planFiles().read(file).draft().nodes().stream()
                        .noneMatch(node -> node.name().strip().equals(name))) {
            terminal.printMessage("cli.remove.left", Map.of("node", name));
        }
        return exitCode;
    }

    int uninstall(Confirmation confirmation) throws ProblemException, InterruptedException {
        Optional<Problem> violation = OperationPreconditions.checkClusterWideChange(spec);
        if (violation.isPresent()) {
            return refuse(violation.get());
        }
        Optional<Problem> unconfirmed = confirmation.check(spec.name());
        if (unconfirmed.isPresent()) {
            return refuse(unconfirmed.get());
        }
        boolean merged = workbench.kubeconfigs().isMergedIntoDefault(workbench.kubeconfig(spec.name()), spec.name());
        int exitCode = runConfirmed(run.withPlan(() -> workbench.operations().uninstall(spec)), confirmation);
        if (merged) {
            // The default kubeconfig belongs to the user, so Hearth does not remove the context from it.
            terminal.printMessage(
                    "cli.uninstall.context",
                    Map.of(
                            "context",
                            spec.name(),
                            "file",
                            workbench.kubeconfigs().defaultFile().toString()));
        }
        return exitCode;
    }

    /**
     * Repairs the cluster.
     *
     * @param newKey whether to generate an additional sealing key
     */
    int repair(boolean newKey, boolean dryRun) throws ProblemException, InterruptedException {
        Optional<Problem> violation = newKey ? OperationPreconditions.checkSealingKeyRotation(spec) : Optional.empty();
        if (violation.isPresent()) {
            return refuse(violation.get());
        }
        PlanRunner repairRun = run.withPlan(() -> newKey
                ? workbench.operations().rotateSealingKey(spec)
                : workbench.operations().repair(spec));
        if (dryRun) {
            return runConfirmed(repairRun, new Confirmation(null, true));
        }
        int exitCode = repairRun.repair();
        if (newKey && exitCode == ExitCodes.OK) {
            terminal.printMessage(
                    "cli.repair.new-key",
                    Map.of(
                            "file",
                            Objects.requireNonNull(spec.platform()).recovery().file()));
        }
        return exitCode;
    }

    /**
     * Lists the etcd snapshots.
     *
     * @return an exit code that tells whether all servers could be queried
     */
    int listSnapshots(boolean json) throws ProblemException, InterruptedException {
        EtcdSnapshotListing snapshots = workbench.operations().snapshots(spec);
        new SnapshotPrinter(terminal).print(snapshots, workbench.clock().instant(), json);
        snapshots.failedServers().values().forEach(terminal::printProblem);
        return snapshots.failedServers().isEmpty() ? ExitCodes.OK : ExitCodes.FAILED;
    }

    int takeSnapshot() throws ProblemException, InterruptedException {
        return run.withPlan(() -> workbench.operations().takeSnapshot(spec)).execute();
    }

    int restore(String snapshot, Confirmation confirmation) throws ProblemException, InterruptedException {
        Optional<Problem> unconfirmed = confirmation.check(spec.name());
        return unconfirmed.isPresent()
                ? refuse(unconfirmed.get())
                : runConfirmed(run.withPlan(() -> workbench.operations().restore(spec, snapshot)), confirmation);
    }

    int upgrade(boolean dryRun) throws ProblemException, InterruptedException {
        Workbench.PreparedPlan prepared = workbench.operations().upgrade(spec);
        int exitCode = runConfirmed(run.withPlan(() -> prepared), new Confirmation(null, dryRun));
        SortedMap<String, String> components = prepared.upgrade().newerComponents();
        if (exitCode == ExitCodes.OK && !dryRun && !components.isEmpty()) {
            terminal.printMessage(
                    "cli.upgrade.components", Map.of("versions", HealthText.versions(components, terminal.texts())));
        }
        return exitCode;
    }

    int runFailoverDrill() throws ProblemException, InterruptedException {
        Optional<Problem> violation = OperationPreconditions.checkFailoverTest(spec);
        return violation.isPresent()
                ? refuse(violation.get())
                : run.withPlan(() -> workbench.operations().testFailover(spec)).execute();
    }

    int checkRecoveryKit(Path kit) throws ProblemException, InterruptedException {
        Set<ProblemCode> failed = EnumSet.noneOf(ProblemCode.class);
        AtomicBoolean verified = new AtomicBoolean();
        int exitCode = run.withPlan(
                        () -> workbench.operations().verifyRecoveryKit(spec, kit, SecretRef.recoveryPassphrase()))
                .dryRun(
                        ExitCodes.FINDINGS,
                        collectFailures(failed)
                                .andThen(event -> verified.compareAndSet(
                                        false,
                                        event instanceof RunEvent.StepSatisfied step
                                                && step.step().equals(RecoverySteps.CHECK))));
        if (verified.get()) {
            // The kit is verified, even if some nodes were unreachable.
            return ExitCodes.OK;
        } else if (failed.contains(ProblemCode.KIT_STALE)) {
            return ExitCodes.CHANGES;
        }
        return exitCode == ExitCodes.FAILED && Collections.disjoint(failed, KIT_RESULT_CODES)
                ? ExitCodes.FINDINGS
                : exitCode;
    }

    /**
     * Adds a node.
     *
     * @param acceptRules whether firewall rules for the new node may be added on the existing nodes
     */
    int addNode(NewNodeOptions nodeOptions, Path file, boolean acceptRules)
            throws ProblemException, InterruptedException {
        String name = nodeOptions.name;
        NodeSpec newNode = spec.nodes().stream()
                .filter(node -> node.name().equals(name))
                .findFirst()
                .orElseThrow();
        Set<String> others = spec.nodes().stream()
                .filter(node -> !node.equals(newNode))
                .map(NodeSpec::name)
                .collect(Collectors.toSet());
        if (!run.passesJoinChecks(newNode)) {
            return ExitCodes.FINDINGS;
        }
        Optional<Problem> kitProblem = new RecoveryKitPrecheck(workbench, spec)
                .findProblem(nodeOptions.addTo(workbench.planFiles().read(file)).draft());
        if (kitProblem.isPresent()) {
            return refuse(kitProblem.get());
        }
        Workbench.PreparedPlan prepared = workbench.operations().addNode(spec);
        List<PlannedChange> allChanges = Collections.synchronizedList(new ArrayList<>());
        Map<StepId, Problem> failed = new ConcurrentHashMap<>();
        int dryRunExitCode = run.withPlan(() -> prepared).dryRun(ExitCodes.OK, event -> {
            allChanges.addAll(PlanRunner.plannedChanges(event));
            if (event instanceof RunEvent.StepFailed failure) {
                failed.put(failure.step(), failure.problem());
            }
        });
        DeferredSteps postponed = DeferredSteps.of(failed, prepared.plan());
        if (dryRunExitCode == ExitCodes.CANCELLED
                || (dryRunExitCode != ExitCodes.OK
                        && (failed.isEmpty() || !postponed.steps().equals(failed.keySet())))) {
            return dryRunExitCode;
        }
        List<PlannedChange> changesOnOthers = allChanges.stream()
                .filter(change -> others.contains(change.target()))
                .toList();
        String clusterWideChanges = allChanges.stream()
                .filter(PlannedChange::affectsAllNodes)
                .map(PlannedChange::subject)
                .collect(Collectors.joining(", "));
        List<PlannedChange> firewallChanges = changesOnOthers.stream()
                .filter(change -> change.verb() == PlannedChange.Verb.OPEN)
                .toList();
        String changeCount = String.valueOf(changesOnOthers.size() - firewallChanges.size());
        terminal.printMessage("cli.add.others", Map.of("changes", changeCount, "nodes", nodeNamesExcept(Set.of(name))));
        if (!clusterWideChanges.isEmpty()) {
            terminal.printMessage("cli.add.everywhere", Map.of("objects", clusterWideChanges));
        }
        if (firewallChanges.size() < changesOnOthers.size()) {
            return refuse(Problem.blocking(
                    ProblemCode.OTHERS_WOULD_CHANGE,
                    Map.of("found", changeCount, "nodes", nodeNamesExcept(Set.of(name)))));
        }
        Map<String, String> rules = Map.of(
                "rules",
                String.valueOf(firewallChanges.size()),
                "nodes",
                firewallChanges.stream().map(PlannedChange::target).distinct().collect(Collectors.joining(", ")));
        if (!firewallChanges.isEmpty() && !acceptRules) {
            return refuse(Problem.blocking(ProblemCode.OTHERS_LET_IN, rules).withArg("node", name));
        } else if (!firewallChanges.isEmpty()) {
            terminal.printMessage("cli.add.openings", rules);
        }
        if (!failed.isEmpty()) {
            terminal.printMessage("growth.later", Map.of());
        }
        int exitCode = run.withPlanUpdate(nodeOptions.writeToPlanFile(workbench, terminal, file))
                .withPlan(() -> prepared.without(postponed.steps()))
                .execute();
        if (exitCode == ExitCodes.OK) {
            CliSecrets.updateKeychain(
                    workbench, spec, workbench.planFiles().read(file).draft(), terminal);
        }
        return exitCode == ExitCodes.OK && failed.isEmpty()
                ? new CopiesCommand(run, terminal).suggestAfterAddNode(file)
                : exitCode;
    }

    private static int runConfirmed(PlanRunner run, Confirmation confirmation)
            throws ProblemException, InterruptedException {
        return runConfirmed(run, confirmation, event -> {});
    }

    private static int runConfirmed(PlanRunner run, Confirmation confirmation, Consumer<RunEvent> listener)
            throws ProblemException, InterruptedException {
        Set<ProblemCode> failed = EnumSet.noneOf(ProblemCode.class);
        Consumer<RunEvent> combinedListener = collectFailures(failed).andThen(listener);
        int exitCode =
                confirmation.dryRun() ? run.dryRun(ExitCodes.CHANGES, combinedListener) : run.execute(combinedListener);
        return failed.stream().anyMatch(REFUSAL_CODES::contains) ? ExitCodes.FINDINGS : exitCode;
    }

    /**
     * Returns a listener that collects failures.
     *
     * @param codes receives the problem codes of failed steps
     */
    private static Consumer<RunEvent> collectFailures(Set<ProblemCode> codes) {
        return event -> {
            if (event instanceof RunEvent.StepFailed failure) {
                codes.add(failure.problem().code());
            }
        };
    }

    private int refuse(Problem problem) {
        terminal.printProblem(problem);
        return ExitCodes.FINDINGS;
    }

    private String nodeNamesExcept(Set<String> excluded) {
        return spec.nodes().stream()
                .map(NodeSpec::name)
                .filter(node -> !excluded.contains(node))
                .collect(Collectors.joining(", "));
    }

    /**
     * The user's confirmation of a destructive command.
     *
     * @param enteredName the name given with {@code --confirm}, or null
     * @param dryRun whether this is a dry run, which needs no confirmation
     */
    record Confirmation(@Nullable String enteredName, boolean dryRun) {
        Optional<Problem> check(String name) {
            return dryRun ? Optional.empty() : OperationPreconditions.checkConfirmation(enteredName, name);
        }
    }
}
