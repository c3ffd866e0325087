// SPDX-License-Identifier: Apache-2.0
package dev.hearth.application.run;

import dev.hearth.domain.cluster.ClusterSpec;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.domain.release.Releases;
import dev.hearth.engine.execution.Engine;
import dev.hearth.engine.execution.EngineClock;
import dev.hearth.engine.execution.InMemoryJournal;
import dev.hearth.engine.execution.IsolatedListeners;
import dev.hearth.engine.execution.RunHandle;
import dev.hearth.engine.execution.StepLogLine;
import dev.hearth.engine.plan.Plan;
import dev.hearth.engine.state.JournalEntry;
import dev.hearth.engine.state.RunEvent;
import dev.hearth.engine.state.RunLimits;
import dev.hearth.port.ClusterStore;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs a prepared plan of any operation, as a dry run or for real, and records the result. */
public class RunPreparedPlan {
    private static final Logger LOG = LoggerFactory.getLogger(RunPreparedPlan.class);

    private final EngineClock clock;
    private final NodeAccess nodes;
    private final JournalStore journals;
    private final ClusterStore clusters;
    private final PlanGuard plans;
    private final ReleaseRecorder releases;

    public RunPreparedPlan(
            EngineClock clock,
            NodeAccess nodes,
            JournalStore journals,
            ClusterStore clusters,
            PlanGuard plans,
            ReleaseRecorder releases) {
        this.clock = clock;
        this.nodes = nodes;
        this.journals = journals;
        this.clusters = clusters;
        this.plans = plans;
        this.releases = releases;
    }

    /** Records the versions that a cluster has. */
    @FunctionalInterface
    public interface ReleaseRecorder {
        void pin(ClusterSpec spec, Releases releases) throws ProblemException;
    }

    /**
     * Starts a run on its own threads. A dry run is not journaled and takes no lock. A real run first passes
     * {@link #requireAccepted}, which contacts the cluster.
     *
     * @param listener receives all events in order, on a single thread that is not the FX thread
     * @param log receives output lines, already redacted
     */
    public ActiveRun start(
            PreparedPlan prepared, RunEvent.Mode mode, Consumer<JournalEntry> listener, Consumer<LogLine> log)
            throws ProblemException {
        Consumer<StepLogLine> stepLog =
                line -> log.accept(LogLine.output(line.at(), line.step(), line.message(), prepared.plan()));
        RunLimits limits = RunLimits.defaults()
                .withTimeoutScale(prepared.spec().timeoutScale().factor());
        String operation = prepared.operation().id();
        Plan plan = plans.bindRecorder(prepared);
        if (mode == RunEvent.Mode.DRY_RUN) {
            Consumer<JournalEntry> listeners = toAll(List.of(nodes.beginDryRun(), listener));
            return new UnjournaledRun(
                    new Engine(clock, limits).start(plan, mode, operation, new InMemoryJournal(), listeners, stepLog));
        }
        try {
            plan = plans.withRecheck(plan, prepared, checkAccepted(prepared));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw Problem.blocking(ProblemCode.UNEXPECTED, Map.of("step", "start", "code", "interrupted"))
                    .asException(e);
        }
        JournalStore.OpenJournal journal = journals.open(prepared.spec().name());
        Optional<PlanSaver> saver = Optional.empty();
        NodeAccess.Lease lease;
        try {
            saver = plans.begin(prepared);

            lease = nodes.beginRun(prepared.spec());
        } catch (ProblemException e) {
            saver.ifPresent(PlanSaver::revert);
            journal.close();
            throw e;
        }
        Consumer<JournalEntry> listeners = toAll(List.of(
                lease.listener(),
                toAll(List.copyOf(saver.stream().toList())),
                entry -> withResultRecorded(prepared, entry).forEach(toAll(List.of(listener)))));
        RunHandle run = new Engine(clock, limits, lease.lock())
                .start(plan, mode, operation, journal.journal(), listeners, stepLog);
        return new JournaledRun(run, journal, lease);
    }

    /**
     * Checks whether the plan is stale, or belongs to another cluster than the folder of its name. Read-only.
     *
     * @return one of {@link PlanUpdate#REFUSALS}, whether or not the user has accepted it
     */
    public Optional<Problem> findRefusal(ClusterSpec spec, OperationType operation, PlanUpdate update)
            throws ProblemException, InterruptedException {
        return plans.check(spec, operation, update).refusal();
    }

    /** @throws ProblemException the result of {@link #findRefusal}, unless the user has accepted it */
    public void requireAccepted(PreparedPlan prepared) throws ProblemException, InterruptedException {
        checkAccepted(prepared);
    }

    private PlanGuard.Verdict checkAccepted(PreparedPlan prepared) throws ProblemException, InterruptedException {
        if (prepared.update().isEmpty()) {
            return PlanGuard.Verdict.PASSED;
        }
        PlanUpdate update = prepared.update().get();
        PlanGuard.Verdict verdict = plans.check(prepared.spec(), prepared.operation(), update);
        Optional<Problem> refusal =
                verdict.refusal().filter(problem -> !update.accepted().contains(problem.code()));
        if (refusal.isPresent()) {
            throw refusal.get().asException();
        }
        return verdict;
    }

    /**
     * Combines listeners. Unlike with {@link Consumer#andThen}, one that throws does not keep an entry from the others.
     */
    public static Consumer<JournalEntry> toAll(List<Consumer<JournalEntry>> listeners) {
        return new IsolatedListeners(listeners);
    }

    /**
     * Records the result when a run ends successfully, and returns the entries for the listener. If this computer's
     * files cannot be written, a problem precedes the end. The cluster is unaffected, so the run stays successful.
     */
    private List<JournalEntry> withResultRecorded(PreparedPlan prepared, JournalEntry entry) {
        if (entry.event() instanceof RunEvent.RunEnded ended && ended.outcome() == RunEvent.Outcome.READY) {
            try {
                recordSuccess(prepared, entry.at());
            } catch (ProblemException e) {
                return List.of(
                        new JournalEntry(entry.seq(), entry.at(), new RunEvent.RunProblem(e.problem())),
                        new JournalEntry(entry.seq() + 1, entry.at(), ended));
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            } catch (RuntimeException e) {
                // The listener must still learn that the run has ended.
                LOG.error("Cannot record the result of the run", e);
            }
        }
        return List.of(entry);
    }

    /** Checks, stores and records a plan without running it, because a dry run found nothing to do. */
    public void recordUpToDate(PreparedPlan prepared, Instant at) throws ProblemException, InterruptedException {
        requireAccepted(prepared);
        var _ = plans.begin(prepared);
        recordSuccess(prepared, at);
    }

    /** Records the build date, the versions and the plan of the cluster. */
    private void recordSuccess(PreparedPlan prepared, Instant at) throws ProblemException, InterruptedException {
        if (prepared.operation().storesPlan()) {
            clusters.markBuilt(prepared.spec().name(), at);
        }
        Optional<Releases> pinned = prepared.releasesToPin();
        if (pinned.isPresent()) {
            releases.pin(prepared.spec(), pinned.get());
        }
        if (prepared.update().isPresent()) {
            plans.recordSuccess(
                    prepared.spec(), prepared.operation(), prepared.update().get());
        }
    }

    /** Returns the journal entries of a cluster's runs, oldest first, or an empty list if there are none. */
    public List<JournalEntry> history(String cluster) throws ProblemException {
        return journals.history(cluster);
    }

    /**
     * Releases the cluster lock of a run that has sent no heartbeat for a minute, so that another run can change the
     * cluster.
     *
     * @throws ProblemException CLUSTER_BUSY if that run is still alive, or the reason why no server is reachable
     */
    public void takeOver(ClusterSpec spec) throws ProblemException, InterruptedException {
        nodes.takeOver(spec);
    }
}
