// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui;

import dev.hearth.domain.cluster.ClusterDraft;
import dev.hearth.domain.cluster.ClusterSpec;
import dev.hearth.domain.cluster.OperationPreconditions;
import dev.hearth.domain.cluster.ValidationResult;
import dev.hearth.domain.problem.FieldPath;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.domain.release.AvailableUpgrade;
import dev.hearth.domain.release.Releases;
import dev.hearth.domain.secret.Secret;
import dev.hearth.engine.plan.Plan;
import dev.hearth.engine.plan.StepId;
import dev.hearth.engine.plan.StepInfo;
import dev.hearth.engine.state.JournalEntry;
import dev.hearth.engine.state.RunEvent;
import dev.hearth.port.ArtifactRepository;
import dev.hearth.port.ClusterStore;
import dev.hearth.port.DnsCredentialTester;
import dev.hearth.port.FailureDiagnostics;
import dev.hearth.port.GitRemoteFactory;
import dev.hearth.port.Keychain;
import dev.hearth.port.KubeconfigStore;
import dev.hearth.port.LocalNetwork;
import dev.hearth.port.LocalSshSettings;
import dev.hearth.port.MacVendorLookup;
import dev.hearth.port.NetworkScanner;
import dev.hearth.port.NodeWatch;
import dev.hearth.port.PlanFileStore;
import dev.hearth.port.Preflight;
import dev.hearth.port.RecoveryKitStore;
import dev.hearth.port.RemoteHosts;
import dev.hearth.port.SecretStore;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * The backend of the UI. There is a real implementation and one for the Practice homelab, and pages cannot tell them
 * apart. Methods that may be slow are called on a background thread.
 */
public interface Workbench extends AutoCloseable {
    boolean isPractice();

    /** Returns the clock that runs use. In Practice mode it is faster than the UI's clock. */
    InstantSource clock();

    /** Closes all connections. The workbench must not be used afterwards. */
    @Override
    void close();

    /** Returns the initial draft: one that matches the simulated homelab in Practice mode, otherwise an empty one. */
    ClusterDraft initialDraft();

    ClusterStore clusters();

    PlanFileStore planFiles();

    SecretStore secrets();

    Keychain keychain();

    LocalNetwork network();

    /** Returns the user's local SSH setup. */
    LocalSshSettings ssh();

    /** Returns the scanner that finds devices on the LAN. */
    NetworkScanner networkScanner();

    /** Returns the vendor lookup for discovered devices. */
    MacVendorLookup vendors();

    RemoteHosts hosts();

    RecoveryKitStore recoveryKits();

    /** Returns the downloads of a cluster. Checksums recorded on first use are stored with the cluster. */
    ArtifactRepository artifacts(String cluster) throws ProblemException;

    KubeconfigStore kubeconfigs();

    /** Returns the path of the cluster's own kubeconfig. */
    default Path kubeconfig(String cluster) throws ProblemException {
        return clusters().folder(cluster).resolve("kubeconfig");
    }

    /** Returns the password that Argo CD generated for {@code admin}, if it is still stored on this workstation. */
    Optional<Secret> adminPassword(String cluster) throws ProblemException;

    /** Deletes the local copy of the password once the user has saved it. The cluster holds only its hash. */
    void deleteAdminPassword(String cluster) throws ProblemException;

    Preflight preflight();

    /** Returns the service that finds the cause of a failure. */
    FailureDiagnostics diagnosis();

    /** Returns the service that tests DNS credentials. */
    DnsCredentialTester dnsCredentialTests();

    GitRemoteFactory git();

    /**
     * Like {@link #git()}, but for a run. The given specification, not the locally stored plan, is used to check
     * whether another computer has already created the deploy key.
     */
    default GitRemoteFactory git(ClusterSpec spec) {
        return git();
    }

    /**
     * Watches the nodes of a built cluster through its VIP until the watch is closed. The listener is called on other
     * threads.
     *
     * @throws ProblemException KUBECONFIG_UNREADABLE if the cluster's kubeconfig exists neither locally nor on a
     *     server, or the reason why the servers cannot be queried
     */
    NodeWatch watchNodes(ClusterSpec spec, Consumer<NodeWatch.Snapshot> listener)
            throws ProblemException, InterruptedException;

    /** Returns the faults that can be injected to see how Hearth reacts. Empty outside Practice mode. */
    default List<InjectableFault> faults() {
        return List.of();
    }

    /** Returns the speed control of the simulated clock, or empty if the speed cannot be changed. */
    default Optional<SimulationSpeed> simulationSpeed() {
        return Optional.empty();
    }

    /**
     * Validates the draft and returns either a specification or all of its problems. A specification may come with
     * non-blocking problems.
     */
    ValidationResult check(ClusterDraft draft);

    /** Loads the releases and creates the plan. Changes nothing. */
    PreparedPlan prepare(ClusterSpec spec) throws ProblemException, InterruptedException;

    ClusterOperations operations();

    /**
     * Records the plan's versions as those of the cluster. Call this after a run has succeeded or found nothing to do.
     */
    default void pinReleases(PreparedPlan prepared) throws ProblemException {
        Optional<Releases> pinned = prepared.releasesToPin();
        if (pinned.isPresent()) {
            artifacts(prepared.spec().name()).recordReleases(prepared.spec().sources(), pinned.get());
        }
    }

    /** Returns the journal entries of a cluster's runs, oldest first, or an empty list if there are none. */
    List<JournalEntry> history(String cluster) throws ProblemException;

    /**
     * Starts a run on its own threads.
     *
     * @param listener receives all events in order, on a single thread that is not the FX thread
     * @param log receives output lines, already redacted
     */
    ActiveRun start(PreparedPlan prepared, RunEvent.Mode mode, Consumer<JournalEntry> listener, Consumer<LogLine> log)
            throws ProblemException;

    /**
     * Releases the cluster lock of a run that has sent no heartbeat for a minute, so that another run can change the
     * cluster.
     *
     * @throws ProblemException CLUSTER_BUSY if that run is still alive, or the reason why no server is reachable
     */
    default void takeOver(ClusterSpec spec) throws ProblemException, InterruptedException {}

    /** A simulated fault that lasts as long as it is enabled. Its methods are thread-safe and fast. */
    interface InjectableFault {
        /** Returns the kebab-case id. The text key is {@code mishap.<id>}. */
        String id();

        boolean isEnabled();

        /**
         * Enables or disables the fault.
         *
         * @param plan the draft that the fault applies to
         */
        void setEnabled(boolean enabled, ClusterDraft plan);

        /**
         * Returns whether the fault still affects the draft. Choosing another IP address, for example, can avoid it.
         */
        default boolean affects(ClusterDraft plan) {
            return true;
        }

        /** Returns whether the fault can be enabled now. Some faults need an existing cluster. */
        default boolean isAvailable() {
            return true;
        }

        /** Returns whether this fault may be the cause of a problem that appeared after it was enabled. */
        default boolean mayHaveCaused(Problem problem) {
            return true;
        }

        /** Returns a field of the page on which the fault shows up, or empty if the normal flow reaches it anyway. */
        default Optional<FieldPath> relatedField() {
            return Optional.empty();
        }

        /** Returns the draft with all settings needed to trigger the fault. */
        default ClusterDraft prepareDraft(ClusterDraft draft) {
            return draft;
        }
    }

    /** Controls the speed of the simulated clock. Its methods are thread-safe and fast. */
    interface SimulationSpeed {
        /** Returns the number of simulated seconds per real second. */
        double factor();

        void setFactor(double factor);
    }

    /**
     * A plan that is ready to run.
     *
     * @param releases the versions that the cluster has
     * @param newest the upgrade target; equal to the current versions if this Hearth has nothing newer
     * @param operation the purpose of the run
     */
    record PreparedPlan(ClusterSpec spec, Releases releases, Releases newest, Plan plan, OperationType operation) {
        public PreparedPlan(ClusterSpec spec, Releases releases, Plan plan) {
            this(spec, releases, releases, plan, OperationType.BUILD);
        }

        /** Returns the same plan for another operation. */
        public PreparedPlan withOperation(OperationType other) {
            return new PreparedPlan(spec, releases, newest, plan, other);
        }

        /** Returns a copy that uses another plan with the same steps. */
        public PreparedPlan withPlan(Plan other) {
            return new PreparedPlan(spec, releases, newest, other, operation);
        }

        /** Returns a copy without the given steps and their dependants. */
        public PreparedPlan without(Set<StepId> steps) {
            return steps.isEmpty() ? this : withPlan(plan.withoutSteps(steps));
        }

        /** Returns the newer versions that this Hearth offers. */
        public AvailableUpgrade upgrade() {
            return new AvailableUpgrade(releases, newest, spec.platform() != null);
        }

        /**
         * Returns the versions to record for the cluster after a successful run. A cluster with nodes that Hearth did
         * not set up cannot be upgraded, so nothing is recorded and each Hearth uses its own versions.
         */
        public Optional<Releases> releasesToPin() {
            if (operation == OperationType.UPGRADE) {
                return Optional.of(newest);
            }
            return appliesClusterPlan()
                            && OperationPreconditions.checkClusterWideChange(spec)
                                    .isEmpty()
                    ? Optional.of(releases)
                    : Optional.empty();
        }

        /** Returns whether a successful run means that the cluster matches its plan. */
        public boolean appliesClusterPlan() {
            return operation.appliesClusterPlan();
        }

        /** Describes a failed step for diagnosis. */
        public FailureDiagnostics.Failure failure(int step, Problem problem) {
            StepInfo info = plan.info(step);
            return new FailureDiagnostics.Failure(
                    problem, info.component(), Optional.ofNullable(info.node()).orElse(""));
        }
    }

    /** The severity of a log line. */
    enum LogLevel {
        /** Output of a node or a library. */
        OUTPUT,
        /** An event of the run. */
        EVENT,
        PROBLEM
    }

    /**
     * A line of the log.
     *
     * @param step the id of its step, or empty
     * @param component the component of that step, or empty
     * @param text the text in the UI language
     * @param original the untranslated text, for reports
     */
    record LogLine(Instant at, String step, String component, LogLevel level, String text, String original) {
        public LogLine(Instant at, String step, String component, LogLevel level, String text) {
            this(at, step, component, level, text, text);
        }

        /** Creates a line for the output of a running step. */
        public static LogLine output(Instant at, StepId step, String text, Plan plan) {
            return of(at, step, LogLevel.OUTPUT, text, plan);
        }

        /** Creates a line about a step of a plan. */
        public static LogLine of(Instant at, StepId step, LogLevel level, String text, Plan plan) {
            return new LogLine(
                    at,
                    step.value(),
                    plan.ordinal(step).map(plan::info).map(StepInfo::component).orElse(""),
                    level,
                    text);
        }

        /** Returns a copy with another display text. */
        public LogLine withText(String newText) {
            return new LogLine(at, step, component, level, newText, original);
        }
    }

    /** A run in progress. */
    interface ActiveRun {
        void cancel(RunEvent.CancelMode mode);

        /** Waits for the run to finish. */
        RunEvent.Outcome await() throws InterruptedException;
    }
}
