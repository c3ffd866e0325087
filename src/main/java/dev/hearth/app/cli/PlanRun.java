// SPDX-License-Identifier: Apache-2.0
package dev.hearth.app.cli;

import dev.hearth.adapter.store.EventJson;
import dev.hearth.adapter.store.HealthJson;
import dev.hearth.domain.cluster.ClusterSpec;
import dev.hearth.domain.cluster.Health;
import dev.hearth.domain.cluster.LastLook;
import dev.hearth.domain.cluster.NodeSpec;
import dev.hearth.domain.cluster.Objections;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.domain.release.Releases;
import dev.hearth.domain.release.Upgrade;
import dev.hearth.engine.plan.Change;
import dev.hearth.engine.run.Entry;
import dev.hearth.engine.run.Event;
import dev.hearth.port.Artifacts;
import dev.hearth.port.Preflight;
import dev.hearth.text.BudgetText;
import dev.hearth.text.HealthText;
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

/** Runs of one specification: what plan, apply, status and practice share. */
final class PlanRun {
    private static final Set<ProblemCode> LOCKED = EnumSet.of(ProblemCode.CLUSTER_BUSY, ProblemCode.CLUSTER_LOCK_STALE);
    private final Workbench bench;
    private final Terminal terminal;
    private final ClusterSpec spec;
    private final boolean json;
    private final Making making;
    private boolean diagnoses = true;
    /** Another Hearth is at work: no step of this run has changed anything. */
    private volatile boolean busy;

    private Optional<KeptPlan> plan = Optional.empty();

    /** What is run. */
    @FunctionalInterface
    interface Making {
        Workbench.Prepared prepared() throws ProblemException, InterruptedException;
    }

    private PlanRun(Workbench bench, Terminal terminal, ClusterSpec spec, boolean json, Making making) {
        this.bench = bench;
        this.terminal = terminal;
        this.spec = spec;
        this.json = json;
        this.making = making;
    }

    /** Of the plan that builds the cluster. */
    PlanRun(Workbench bench, Terminal terminal, ClusterSpec spec, boolean json) {
        this(bench, terminal, spec, json, () -> bench.prepare(spec));
    }

    /** Of another plan for the same cluster. */
    PlanRun of(Making other) {
        PlanRun run = new PlanRun(bench, terminal, spec, json, other);
        run.diagnoses = diagnoses;
        run.plan = plan;
        return run;
    }

    /** This becomes the cluster's plan when it is run. */
    PlanRun keeping(KeptPlan read) {
        plan = Optional.of(read);
        return this;
    }

    /** Ends with its last step, and asks no machine for the causes of a failure. */
    void withoutDiagnosis() {
        diagnoses = false;
    }

    Workbench bench() {
        return bench;
    }

    ClusterSpec spec() {
        return spec;
    }

    /** Whether standard output is for a program. */
    boolean json() {
        return json;
    }

    /** Probes everything, changes nothing, and says what a run would ask of the ACME server. */
    int look(int whenChanges) throws ProblemException, InterruptedException {
        AtomicInteger changes = new AtomicInteger();
        AtomicReference<Optional<String>> certificate = new AtomicReference<>(Optional.empty());
        Event.Outcome outcome = run(Event.Mode.DRY_RUN, entry -> {
            changes.addAndGet(changes(entry.event()).size());
            if (entry.event() instanceof Event.StepSatisfied right
                    && right.step().value().equals(BudgetText.STEP)) {
                certificate.set(Optional.of(right.evidence()));
            }
        });
        if (!json && spec.platform() != null) {
            terminal.say(
                    "cli.budget",
                    Map.of("budget", BudgetText.of(spec.platform(), certificate.get(), terminal.texts())));
        }
        return outcome == Event.Outcome.READY && changes.get() > 0 ? whenChanges : code(outcome);
    }

    /** What works, by the cluster's own word; no step is looked at. */
    int works() throws ProblemException, InterruptedException {
        Health health = bench.operations().works(spec);
        remember(health, true);
        if (json) {
            terminal.line(new HealthJson().line(bench.clock().instant(), health, true));
        } else {
            HealthText.of(health, spec, terminal.texts()).forEach(terminal::line);
            terminal.line(HealthText.works(health, terminal.texts()));
            sayNewer();
        }
        return StatusReport.code(health.level(true));
    }

    /**
     * Says what works before it looks at every step, which takes longer; a node that is away is told, and no failure.
     */
    int status() throws ProblemException, InterruptedException {
        Health health = bench.operations().health(spec);
        if (!json) {
            HealthText.of(health, spec, terminal.texts()).forEach(terminal::line);
            terminal.line(terminal.texts().get("cli.comparing"));
        }
        Workbench.Prepared prepared = making.prepared();
        StatusReport report = new StatusReport(prepared.plan());
        if (run(prepared, Event.Mode.DRY_RUN, report, new StatusPrinter(terminal)) == Event.Outcome.CANCELLED) {
            return ExitCodes.CANCELLED;
        }
        remember(health, report.asPlanned());
        if (json) {
            terminal.line(new HealthJson().line(bench.clock().instant(), health, report.asPlanned()));
        } else {
            report.print(health, terminal);
            sayNewer();
        }
        return StatusReport.code(health.level(report.asPlanned()));
    }

    /** What an upgrade would bring is no fault of the cluster; where it is refused, nothing is. */
    private void sayNewer() throws InterruptedException {
        if (Objections.wholeCluster(spec).isPresent()) {
            return;
        }
        try {
            Artifacts artifacts = bench.artifacts(spec.name());
            Releases own = artifacts.releases(spec.sources());
            SortedMap<String, String> newer = new Upgrade(
                            own, artifacts.newest(spec.sources(), own), spec.platform() != null)
                    .from(bench.operations().running(spec));
            if (!newer.isEmpty()) {
                terminal.say("cli.newer", Map.of("versions", HealthText.versions(newer, terminal.texts())));
            }
        } catch (ProblemException e) {
            // a mirror that is away has no news
        }
    }

    /** The window's list of clusters says it, too. */
    private void remember(Health health, boolean asPlanned) {
        bench.clusters().looked(spec.name(), LastLook.of(bench.clock().instant(), health, asPlanned));
    }

    /**
     * As {@link #look}, of a plan that builds nothing, and tells what is found as {@link #act(Consumer)} tells what
     * happens.
     */
    int rehearse(int whenChanges, Consumer<Event> heard) throws ProblemException, InterruptedException {
        AtomicInteger changes = new AtomicInteger();
        Event.Outcome outcome = run(Event.Mode.DRY_RUN, entry -> {
            changes.addAndGet(changes(entry.event()).size());
            heard.accept(entry.event());
        });
        return outcome == Event.Outcome.READY && changes.get() > 0 ? whenChanges : code(outcome);
    }

    /** Probes and acts without checks of the machines: the plan's own steps refuse what must not be done. */
    int act() throws ProblemException, InterruptedException {
        return code(run(Event.Mode.APPLY, entry -> {}));
    }

    /** As {@link #act}, and tells what happens. */
    int act(Consumer<Event> heard) throws ProblemException, InterruptedException {
        return code(run(Event.Mode.APPLY, entry -> heard.accept(entry.event())));
    }

    /**
     * Checks all nodes, then probes and acts. A cluster that was built here is looked at first: with nothing to change,
     * no node needs a check.
     */
    int apply() throws ProblemException, InterruptedException {
        if (wasBuilt()) {
            connectAhead();
            OpenSteps open = new OpenSteps();
            Workbench.Prepared prepared = making.prepared();
            Event.Outcome outcome = run(prepared, Event.Mode.DRY_RUN, open, new StatusPrinter(terminal));
            if (outcome == Event.Outcome.CANCELLED) {
                return ExitCodes.CANCELLED;
            } else if (open.foreign()) {
                return ExitCodes.FINDINGS;
            } else if (open.none()) {
                if (plan.isPresent()) {
                    plan.get().begin();
                }
                bench.clusters().built(spec.name(), bench.clock().instant());
                bench.settle(prepared);
                if (!json) {
                    terminal.say(
                            "cli.outcome.ready", Map.of("changes", "0", "seconds", RunPrinter.seconds(open.took())));
                }
                return ExitCodes.OK;
            }
        }
        return checked(bench.preflight().inspect(spec)) ? act() : ExitCodes.FINDINGS;
    }

    /** Machines answer while the plan is made. Where one does not, the step that needs it asks again, and tells. */
    private void connectAhead() {
        for (NodeSpec node : spec.nodes()) {
            Thread.ofVirtual().name("ahead").start(() -> {
                try {
                    bench.hosts().connect(node.access());
                } catch (ProblemException | InterruptedException e) {
                    // the step will meet it
                }
            });
        }
    }

    private boolean wasBuilt() throws ProblemException {
        return bench.clusters().list().stream()
                .anyMatch(saved ->
                        saved.name().equals(spec.name()) && saved.builtAt().isPresent());
    }

    /** Checks the newcomer, and asks the cluster whether it may join. */
    boolean mayJoin(NodeSpec newcomer) throws ProblemException, InterruptedException {
        Preflight.Report machines = bench.preflight().inspect(spec);
        List<Preflight.Finding> findings = new ArrayList<>(machines.about(newcomer.name()));
        findings.addAll(bench.operations().newcomer(spec, newcomer));
        return checked(new Preflight.Report(machines.at(), findings));
    }

    /** As {@link #apply}, and says at last what had drifted and what came of it. */
    int repair() throws ProblemException, InterruptedException {
        if (!checked(bench.preflight().inspect(spec))) {
            return ExitCodes.FINDINGS;
        }
        RepairReport report = new RepairReport();
        int code = code(run(Event.Mode.APPLY, report));
        if (!json) {
            report.print(terminal, code == ExitCodes.OK);
        }
        return report.refused() ? ExitCodes.FINDINGS : code;
    }

    /** Should-fix findings stop too, until the plan file says that they are accepted: nobody reads past a question. */
    private boolean checked(Preflight.Report report) {
        List<Preflight.Finding> open = report.open(spec.decisions());
        for (Preflight.Finding finding : open) {
            if (finding.problem() != null) {
                terminal.problem(finding.problem());
            }
            if (finding.status() == Preflight.Status.SHOULD_FIX) {
                finding.accepts().forEach(id -> terminal.say("cli.accept", Map.of("id", id)));
            }
        }
        terminal.offers(open.stream()
                .flatMap(finding -> finding.offers().stream())
                .distinct()
                .toList());
        if (!json || !open.isEmpty()) {
            terminal.say(
                    open.isEmpty() ? "cli.checks.ok" : "cli.checks.open",
                    Map.of(
                            "count",
                            String.valueOf(open.size()),
                            "checks",
                            String.valueOf(report.findings().size())));
        }
        return open.isEmpty();
    }

    private Event.Outcome run(Event.Mode mode, Consumer<Entry> counter) throws ProblemException, InterruptedException {
        return run(making.prepared(), mode, counter, new RunPrinter(terminal));
    }

    private Event.Outcome run(
            Workbench.Prepared prepared, Event.Mode mode, Consumer<Entry> counter, Consumer<Entry> people)
            throws ProblemException, InterruptedException {
        EventJson lines = new EventJson();
        Consumer<Entry> printer = json ? entry -> terminal.line(lines.line(entry)) : people;
        Optional<KeptPlan> kept = plan.filter(some -> mode == Event.Mode.APPLY);
        LikelyCauses causes = new LikelyCauses(bench, prepared, terminal);
        Workbench.Running running;
        try {
            if (kept.isPresent()) {
                kept.get().begin();
            }
            running = bench.start(
                    prepared,
                    mode,
                    counter.andThen(printer)
                            .andThen(causes)
                            .andThen(this::hear)
                            .andThen(entry -> kept.ifPresent(some -> some.accept(entry))),
                    line -> {});
        } catch (ProblemException e) {
            if (kept.isPresent()) {
                kept.get().end(Event.Outcome.FAILED);
            }
            throw e;
        }
        Interruption interruption = new Interruption(running);
        Event.Outcome outcome = running.await();
        interruption.over();
        if (kept.isPresent()) {
            kept.get().end(outcome);
        }
        if (outcome == Event.Outcome.FAILED && mode == Event.Mode.APPLY && diagnoses) {
            causes.tell(json);
        }
        return outcome;
    }

    /** What would be done, as a look tells it. */
    static List<Change> changes(Event event) {
        return switch (event) {
            case Event.StepWouldAct would -> would.changes();
            case Event.StepUnknown unknown -> unknown.changes();
            default -> List.of();
        };
    }

    private void hear(Entry entry) {
        if (entry.event() instanceof Event.StepFailed failed
                && LOCKED.contains(failed.problem().code())) {
            busy = true;
        }
    }

    private int code(Event.Outcome outcome) {
        return switch (outcome) {
            case READY -> ExitCodes.OK;
            case FAILED -> busy ? ExitCodes.FINDINGS : ExitCodes.FAILED;
            case CANCELLED -> ExitCodes.CANCELLED;
        };
    }
}
