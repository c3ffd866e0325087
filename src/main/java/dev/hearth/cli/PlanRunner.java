// SPDX-License-Identifier: Apache-2.0
package dev.hearth.cli;

import dev.hearth.adapter.storage.EventJson;
import dev.hearth.adapter.storage.HealthJson;
import dev.hearth.domain.cluster.ClusterHealth;
import dev.hearth.domain.cluster.ClusterSpec;
import dev.hearth.domain.cluster.LastHealthCheck;
import dev.hearth.domain.cluster.NodeSpec;
import dev.hearth.domain.cluster.OperationPreconditions;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.domain.release.AvailableUpgrade;
import dev.hearth.domain.release.Releases;
import dev.hearth.engine.plan.PlannedChange;
import dev.hearth.engine.state.JournalEntry;
import dev.hearth.engine.state.RunEvent;
import dev.hearth.i18n.AcmeRateLimitText;
import dev.hearth.i18n.HealthText;
import dev.hearth.port.ArtifactRepository;
import dev.hearth.port.Preflight;
import dev.hearth.ui.Workbench;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;

/** Runs plans for one cluster spec. Shared by the plan, apply, status and practice commands. */
final class PlanRunner {
    private static final Set<ProblemCode> LOCK_PROBLEM_CODES =
            EnumSet.of(ProblemCode.CLUSTER_BUSY, ProblemCode.CLUSTER_LOCK_STALE);
    private final Workbench workbench;
    private final Terminal terminal;
    private final ClusterSpec spec;
    private final boolean json;
    private final PlanSource planSource;
    private boolean diagnosisEnabled = true;
    /** Whether another Hearth instance holds the lock, in which case this run has changed nothing. */
    private volatile boolean clusterLocked;

    private Optional<StoredPlanUpdate> planUpdate = Optional.empty();

    /** Supplies the plan to run. */
    @FunctionalInterface
    interface PlanSource {
        Workbench.PreparedPlan prepare() throws ProblemException, InterruptedException;
    }

    private PlanRunner(Workbench workbench, Terminal terminal, ClusterSpec spec, boolean json, PlanSource planSource) {
        this.workbench = workbench;
        this.terminal = terminal;
        this.spec = spec;
        this.json = json;
        this.planSource = planSource;
    }

    /** Creates a runner for the plan that builds the cluster. */
    PlanRunner(Workbench workbench, Terminal terminal, ClusterSpec spec, boolean json) {
        this(workbench, terminal, spec, json, () -> workbench.prepare(spec));
    }

    /** Returns a runner for a different plan on the same cluster. */
    PlanRunner withPlan(PlanSource other) {
        PlanRunner run = new PlanRunner(workbench, terminal, spec, json, other);
        run.diagnosisEnabled = diagnosisEnabled;
        run.planUpdate = planUpdate;
        return run;
    }

    /** Sets the plan that is stored as the cluster's plan when the run starts. */
    PlanRunner withPlanUpdate(StoredPlanUpdate update) {
        planUpdate = Optional.of(update);
        return this;
    }

    /** Ends the command with its last step instead of diagnosing the nodes after a failure. */
    void disableDiagnosis() {
        diagnosisEnabled = false;
    }

    Workbench workbench() {
        return workbench;
    }

    ClusterSpec spec() {
        return spec;
    }

    /** Returns whether standard output is machine-readable. */
    boolean isJson() {
        return json;
    }

    /** Performs a dry run and prints what a real run would request from the ACME server. */
    int showPlan(int exitCodeIfChanges) throws ProblemException, InterruptedException {
        AtomicInteger changes = new AtomicInteger();
        AtomicReference<Optional<String>> certificate = new AtomicReference<>(Optional.empty());
        RunEvent.Outcome outcome = run(RunEvent.Mode.DRY_RUN, entry -> {
            changes.addAndGet(plannedChanges(entry.event()).size());
            if (entry.event() instanceof RunEvent.StepSatisfied satisfied
                    && satisfied.step().value().equals(AcmeRateLimitText.CERTIFICATE_STEP)) {
                certificate.set(Optional.of(satisfied.evidence()));
            }
        });
        if (!json && spec.platform() != null) {
            terminal.printMessage(
                    "cli.budget",
                    Map.of("budget", AcmeRateLimitText.of(spec.platform(), certificate.get(), terminal.texts())));
        }
        return outcome == RunEvent.Outcome.READY && changes.get() > 0 ? exitCodeIfChanges : toExitCode(outcome);
    }

    /** Prints the health that the cluster reports, without probing any step. */
    int printHealth() throws ProblemException, InterruptedException {
        ClusterHealth health = workbench.operations().requireHealth(spec);
        storeHealth(health, true);
        if (json) {
            terminal.printLine(new HealthJson().toLine(workbench.clock().instant(), health, true));
        } else {
            HealthText.describe(health, spec, terminal.texts()).forEach(terminal::printLine);
            terminal.printLine(HealthText.levelIgnoringDrift(health, terminal.texts()));
            printAvailableUpgrades();
        }
        return StatusReport.toExitCode(health.level(true));
    }

    /**
     * Prints the health first and then probes every step, which takes longer. An offline node is reported but is not a
     * failure.
     */
    int printHealthAndDrift() throws ProblemException, InterruptedException {
        ClusterHealth health = workbench.operations().health(spec);
        if (!json) {
            HealthText.describe(health, spec, terminal.texts()).forEach(terminal::printLine);
            terminal.printLine(terminal.texts().get("cli.comparing"));
        }
        Workbench.PreparedPlan prepared = planSource.prepare();
        StatusReport report = new StatusReport(prepared.plan());
        if (run(prepared, RunEvent.Mode.DRY_RUN, report, new DriftPrinter(terminal)) == RunEvent.Outcome.CANCELLED) {
            return ExitCodes.CANCELLED;
        }
        storeHealth(health, report.isInSync());
        if (json) {
            terminal.printLine(new HealthJson().toLine(workbench.clock().instant(), health, report.isInSync()));
        } else {
            report.print(health, terminal);
            printAvailableUpgrades();
        }
        return StatusReport.toExitCode(health.level(report.isInSync()));
    }

    /**
     * Prints the available upgrades, which do not affect the health. Prints nothing if the cluster cannot be upgraded.
     */
    private void printAvailableUpgrades() throws InterruptedException {
        if (OperationPreconditions.checkClusterWideChange(spec).isPresent()) {
            return;
        }
        try {
            ArtifactRepository artifacts = workbench.artifacts(spec.name());
            Releases current = artifacts.loadReleases(spec.sources());
            SortedMap<String, String> newer = new AvailableUpgrade(
                            current, artifacts.newestReleases(spec.sources(), current), spec.platform() != null)
                    .upgradesFrom(workbench.operations().runningK3sVersions(spec));
            if (!newer.isEmpty()) {
                terminal.printMessage("cli.newer", Map.of("versions", HealthText.versions(newer, terminal.texts())));
            }
        } catch (ProblemException e) {
            // If the mirror is unreachable, there are no upgrades to report.
        }
    }

    /** Stores the result for the cluster list in the window. */
    private void storeHealth(ClusterHealth health, boolean inSync) {
        workbench
                .clusters()
                .recordHealthCheck(
                        spec.name(), LastHealthCheck.of(workbench.clock().instant(), health, inSync));
    }

    /**
     * Like {@link #showPlan}, for a plan that does not build the cluster. Passes events to the listener as
     * {@link #execute(Consumer)} does.
     */
    int dryRun(int exitCodeIfChanges, Consumer<RunEvent> listener) throws ProblemException, InterruptedException {
        AtomicInteger changes = new AtomicInteger();
        RunEvent.Outcome outcome = run(RunEvent.Mode.DRY_RUN, entry -> {
            changes.addAndGet(plannedChanges(entry.event()).size());
            listener.accept(entry.event());
        });
        return outcome == RunEvent.Outcome.READY && changes.get() > 0 ? exitCodeIfChanges : toExitCode(outcome);
    }

    /** Runs the plan without preflight checks. The plan's own steps refuse unsafe changes. */
    int execute() throws ProblemException, InterruptedException {
        return toExitCode(run(RunEvent.Mode.APPLY, entry -> {}));
    }

    /** Like {@link #execute()}, and passes events to the listener. */
    int execute(Consumer<RunEvent> listener) throws ProblemException, InterruptedException {
        return toExitCode(run(RunEvent.Mode.APPLY, entry -> listener.accept(entry.event())));
    }

    /**
     * Runs the preflight checks and then the plan. A cluster that was built on this workstation gets a dry run first,
     * and the checks are skipped if nothing would change.
     */
    int apply() throws ProblemException, InterruptedException {
        if (wasBuilt()) {
            connectAhead();
            DryRunSummary summary = new DryRunSummary();
            Workbench.PreparedPlan prepared = planSource.prepare();
            RunEvent.Outcome outcome = run(prepared, RunEvent.Mode.DRY_RUN, summary, new DriftPrinter(terminal));
            if (outcome == RunEvent.Outcome.CANCELLED) {
                return ExitCodes.CANCELLED;
            } else if (summary.hasKitOfOtherCluster()) {
                return ExitCodes.FINDINGS;
            } else if (summary.isUpToDate()) {
                if (planUpdate.isPresent()) {
                    planUpdate.get().begin();
                }
                workbench.clusters().markBuilt(spec.name(), workbench.clock().instant());
                workbench.pinReleases(prepared);
                if (!json) {
                    terminal.printMessage(
                            "cli.outcome.ready",
                            Map.of("changes", "0", "seconds", RunPrinter.formatSeconds(summary.duration())));
                }
                return ExitCodes.OK;
            }
        }
        return passesPreflight(workbench.preflight().inspect(spec)) ? execute() : ExitCodes.FINDINGS;
    }

    /**
     * Connects to the nodes while the plan is being prepared. If a connection fails, the step that needs it retries and
     * reports the failure.
     */
    private void connectAhead() {
        for (NodeSpec node : spec.nodes()) {
            Thread.ofVirtual().name("ahead").start(() -> {
                try {
                    workbench.hosts().connect(node.access());
                } catch (ProblemException | InterruptedException e) {
                    // The step that needs the connection reports the failure.
                }
            });
        }
    }

    private boolean wasBuilt() throws ProblemException {
        return workbench.clusters().list().stream()
                .anyMatch(saved ->
                        saved.name().equals(spec.name()) && saved.builtAt().isPresent());
    }

    /** Runs the preflight checks for a new node and verifies that it can join the cluster. */
    boolean passesJoinChecks(NodeSpec newNode) throws ProblemException, InterruptedException {
        Preflight.Report nodeReport = workbench.preflight().inspect(spec);
        List<Preflight.Finding> findings = new ArrayList<>(nodeReport.findingsAbout(newNode.name()));
        findings.addAll(workbench.operations().checkJoin(spec, newNode));
        return passesPreflight(new Preflight.Report(nodeReport.finishedAt(), findings));
    }

    /** Like {@link #apply}, and finally prints what had drifted and whether it was repaired. */
    int repair() throws ProblemException, InterruptedException {
        if (!passesPreflight(workbench.preflight().inspect(spec))) {
            return ExitCodes.FINDINGS;
        }
        RepairReport report = new RepairReport();
        int exitCode = toExitCode(run(RunEvent.Mode.APPLY, report));
        if (!json) {
            report.print(terminal, exitCode == ExitCodes.OK);
        }
        return report.isClusterMissing() ? ExitCodes.FINDINGS : exitCode;
    }

    /**
     * Prints the unresolved findings and returns whether there are none. Should-fix findings also stop the run until
     * the plan file accepts them, so that they cannot be overlooked.
     */
    private boolean passesPreflight(Preflight.Report report) {
        List<Preflight.Finding> unresolved = report.unresolved(spec.decisions());
        for (Preflight.Finding finding : unresolved) {
            if (finding.problem() != null) {
                terminal.printProblem(finding.problem());
            }
            if (finding.status() == Preflight.Status.SHOULD_FIX) {
                finding.acceptanceIds().forEach(id -> terminal.printMessage("cli.accept", Map.of("id", id)));
            }
        }
        terminal.printRemediations(unresolved.stream()
                .flatMap(finding -> finding.offers().stream())
                .distinct()
                .toList());
        if (!json || !unresolved.isEmpty()) {
            terminal.printMessage(
                    unresolved.isEmpty() ? "cli.checks.ok" : "cli.checks.open",
                    Map.of(
                            "count",
                            String.valueOf(unresolved.size()),
                            "checks",
                            String.valueOf(report.findings().size())));
        }
        return unresolved.isEmpty();
    }

    private RunEvent.Outcome run(RunEvent.Mode mode, Consumer<JournalEntry> observer)
            throws ProblemException, InterruptedException {
        return run(planSource.prepare(), mode, observer, new RunPrinter(terminal));
    }

    private RunEvent.Outcome run(
            Workbench.PreparedPlan prepared,
            RunEvent.Mode mode,
            Consumer<JournalEntry> observer,
            Consumer<JournalEntry> textPrinter)
            throws ProblemException, InterruptedException {
        EventJson jsonFormatter = new EventJson();
        Consumer<JournalEntry> printer = json ? entry -> terminal.printLine(jsonFormatter.toLine(entry)) : textPrinter;
        Optional<StoredPlanUpdate> activeUpdate = planUpdate.filter(update -> mode == RunEvent.Mode.APPLY);
        LikelyCausePrinter causes = new LikelyCausePrinter(workbench, prepared, terminal);
        Workbench.ActiveRun running;
        try {
            if (activeUpdate.isPresent()) {
                activeUpdate.get().begin();
            }
            running = workbench.start(
                    prepared,
                    mode,
                    observer.andThen(printer)
                            .andThen(causes)
                            .andThen(this::detectLockConflict)
                            .andThen(entry -> activeUpdate.ifPresent(update -> update.accept(entry))),
                    line -> {});
        } catch (ProblemException e) {
            if (activeUpdate.isPresent()) {
                activeUpdate.get().finish(RunEvent.Outcome.FAILED);
            }
            throw e;
        }
        CancelOnShutdown shutdownHook = new CancelOnShutdown(running);
        RunEvent.Outcome outcome = running.await();
        shutdownHook.unregister();
        if (activeUpdate.isPresent()) {
            activeUpdate.get().finish(outcome);
        }
        if (outcome == RunEvent.Outcome.FAILED && mode == RunEvent.Mode.APPLY && diagnosisEnabled) {
            causes.diagnoseAndPrint(json);
        }
        return outcome;
    }

    /** Returns the changes that a dry run event announces. */
    static List<PlannedChange> plannedChanges(RunEvent event) {
        return switch (event) {
            case RunEvent.StepWouldAct planned -> planned.changes();
            case RunEvent.StepUnknown unknown -> unknown.changes();
            default -> List.of();
        };
    }

    private void detectLockConflict(JournalEntry entry) {
        if (entry.event() instanceof RunEvent.StepFailed failed
                && LOCK_PROBLEM_CODES.contains(failed.problem().code())) {
            clusterLocked = true;
        }
    }

    private int toExitCode(RunEvent.Outcome outcome) {
        return switch (outcome) {
            case READY -> ExitCodes.OK;
            case FAILED -> clusterLocked ? ExitCodes.FINDINGS : ExitCodes.FAILED;
            case CANCELLED -> ExitCodes.CANCELLED;
        };
    }
}
