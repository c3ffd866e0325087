// SPDX-License-Identifier: Apache-2.0
package dev.hearth.application.run;

import dev.hearth.domain.cluster.ClusterDraft;
import dev.hearth.domain.cluster.ClusterSpec;
import dev.hearth.domain.cluster.NodeSpec;
import dev.hearth.domain.cluster.PlanHistory;
import dev.hearth.domain.cluster.PlanSetting;
import dev.hearth.domain.platform.PlatformSpec;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.domain.secret.Secret;
import dev.hearth.engine.plan.Plan;
import dev.hearth.engine.plan.PlannedChange;
import dev.hearth.port.ClusterStore;
import dev.hearth.port.PlanFileStore;
import dev.hearth.provision.common.cluster.RecordPlanStep;
import dev.hearth.provision.common.cluster.UnplannedNodes;
import dev.hearth.provision.common.context.StepPorts;
import dev.hearth.provision.common.recovery.FormerClusters;
import dev.hearth.provision.common.step.ObjectChanges;
import dev.hearth.provision.component.k3s.ReadCredentialsStep;
import dev.hearth.provision.component.k3s.RecheckPlanStep;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Keeps a stale plan, or the plan of another cluster with the same name, from being applied without consent. */
public final class PlanGuard {

    private static final int MAX_LISTED = 12;

    private final ClusterStore clusters;
    private final PlanFileStore files;
    private final PortsFactory ports;
    private final InstantSource clock;

    /** Binds the ports to a cluster. */
    @FunctionalInterface
    public interface PortsFactory {
        StepPorts forCluster(ClusterSpec spec) throws ProblemException;
    }

    public PlanGuard(ClusterStore clusters, PlanFileStore files, PortsFactory ports, InstantSource clock) {
        this.clusters = clusters;
        this.files = files;
        this.ports = ports;
        this.clock = clock;
    }

    /**
     * @param refusal one of {@link PlanUpdate#REFUSALS}, whether or not the user has accepted it
     * @param serversToStart the servers of a cluster whose record could not be read; empty if the verdict is final
     */
    record Verdict(Optional<Problem> refusal, List<NodeSpec> serversToStart) {
        static final Verdict PASSED = new Verdict(Optional.empty(), List.of());
    }

    /** Compares a plan with the cluster and its folder. Read-only. */
    Verdict check(ClusterSpec spec, OperationType operation, PlanUpdate update)
            throws ProblemException, InterruptedException {
        PlanRecords records = records(spec);
        PlanHistory local = records.newest(Optional.empty());
        Set<PlanSetting> former = local.revisions().isEmpty() ? storedSettings(spec) : local.current();
        ClusterFolderCheck folder =
                new ClusterFolderCheck(spec, records.ports(), records.folder(), PlanSetting.serverAddresses(former));
        PlatformSpec platform = spec.platform();
        Optional<Problem> taken = folder.findProblem(operation == OperationType.RESTORE_FILE
                || (platform != null && platform.recovery().restore() != null));
        if (taken.isPresent() || !(operation.appliesClusterPlan() || operation == OperationType.UPGRADE)) {
            return new Verdict(taken, List.of());
        }
        Optional<PlanRecords.Live> live = records.readCluster();
        Optional<Problem> stale = findStale(records, live, update);
        if (live.isPresent()) {
            return new Verdict(stale, List.of());
        }
        ClusterFolderCheck.Servers servers = folder.askServers();
        return servers.areEmpty() ? Verdict.PASSED : new Verdict(stale, servers.possibleMembers());
    }

    /** Returns the steps of a run, which repeat the check once the API server is back if the verdict is not final. */
    Plan withRecheck(Plan plan, PreparedPlan prepared, Verdict verdict) throws ProblemException {
        Optional<PlanUpdate> unconfirmed =
                prepared.update().filter(update -> !update.accepted().contains(ProblemCode.PLAN_STALE));
        if (verdict.serversToStart().isEmpty()
                || unconfirmed.isEmpty()
                || plan.ordinal(ReadCredentialsStep.ID).isEmpty()) {
            return plan;
        }
        PlanRecords records = records(prepared.spec());
        List<NodeSpec> waiting = prepared.spec().nodes().stream()
                .filter(node -> !verdict.serversToStart().contains(node))
                .toList();
        return RecheckPlanStep.addTo(
                plan,
                prepared.spec(),
                waiting,
                kubeconfig -> findStale(records, Optional.of(records.readCluster(kubeconfig)), unconfirmed.get()));
    }

    private Optional<Problem> findStale(PlanRecords records, Optional<PlanRecords.Live> live, PlanUpdate update)
            throws ProblemException {
        Set<PlanSetting> plan = PlanSetting.allOf(update.withoutNewNode());
        PlanHistory recorded = records.newest(live);
        PlanHistory history = recorded.revisions().isEmpty() ? assumeHistory(records.spec(), update, plan) : recorded;
        PlanHistory.Conflicts conflicts = history.findConflicts(plan, lastApplied(records, update));
        Optional<String> newNode = update.newNode().map(node -> PlanSetting.describeNode(node.name()));
        // Deleting its entry does not remove a node, so even an edit of the current plan needs consent for that.
        Stream<String> unplanned = unplannedNodes(records.spec(), live).stream()
                .filter(name -> !recorded.unplannedNodes().contains(name))
                .sorted()
                .map(PlanSetting::describeNode);
        List<String> lacking = Stream.concat(unplanned, conflicts.lacking().stream())
                .filter(each -> !newNode.equals(Optional.of(each)))
                .distinct()
                .toList();
        if (lacking.isEmpty() && conflicts.returning().isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(Problem.blocking(ProblemCode.PLAN_STALE)
                .withArg("lacking", abbreviate(lacking))
                .withArg("returning", abbreviate(conflicts.returning())));
    }

    /**
     * Returns the history of a cluster that only earlier releases have changed. They stored the last plan that they
     * applied, so a plan file that has not been edited since then is older than that plan.
     */
    private PlanHistory assumeHistory(ClusterSpec spec, PlanUpdate update, Set<PlanSetting> plan)
            throws ProblemException {
        boolean storedIsNewer = update.file().isPresent()
                && clusters.list().stream()
                        .anyMatch(stored -> stored.name().equals(spec.name())
                                && stored.builtAt().isPresent()
                                && stored.savedAt().toEpochMilli()
                                        > update.file().get().toFile().lastModified());
        return storedIsNewer ? PlanHistory.EMPTY.append(plan).append(storedSettings(spec)) : PlanHistory.EMPTY;
    }

    /** Saves what must be on disk before a run changes anything. Returns the saver if that includes the plan. */
    Optional<PlanSaver> begin(PreparedPlan prepared) throws ProblemException {
        if (prepared.update().isEmpty()) {
            return Optional.empty();
        }
        PlanUpdate update = prepared.update().get();
        PlanRecords records = records(prepared.spec());
        FormerClusters former = new FormerClusters(records.folder());
        former.add(records.folderCa());
        if (!prepared.operation().storesPlan()) {
            return Optional.empty();
        }
        if (update.accepted().contains(ProblemCode.CLUSTER_FOLDER_TAKEN)) {
            former.setReplacingAny(true);
        }
        PlanSaver saver = new PlanSaver(clusters, files, update);
        saver.save();
        return Optional.of(saver);
    }

    /** Returns the steps of a run, of which the last records the user's plan in the cluster. */
    Plan bindRecorder(PreparedPlan prepared) throws ProblemException {
        if (prepared.update().isEmpty() || !prepared.operation().recordsPlan()) {
            return prepared.plan();
        }
        PlanRecords records = records(prepared.spec());
        AppliedPlan applied = new AppliedPlan(
                records, prepared.operation(), prepared.update().get(), records.newest(Optional.empty()));
        return RecordPlanStep.bind(prepared.plan(), applied);
    }

    /** Brings the cluster folder up to date after a successful run, which may have found nothing to record. */
    void recordSuccess(ClusterSpec spec, OperationType operation, PlanUpdate update)
            throws ProblemException, InterruptedException {
        if (!operation.recordsPlan()) {
            return;
        }
        PlanRecords records = records(spec);
        if (operation.appliesClusterPlan()) {
            new FormerClusters(records.folder()).setReplacingAny(false);
        }
        AppliedPlan applied = new AppliedPlan(records, operation, update, records.newest(Optional.empty()));
        Optional<PlanRecords.Live> live = records.readCluster();
        records.writeLocal(applied.appendTo(records.newest(live), live), applied.file());
    }

    /** @param local the history in the cluster folder before the run */
    private record AppliedPlan(PlanRecords records, OperationType operation, PlanUpdate update, PlanHistory local)
            implements RecordPlanStep.Recorder {
        @Override
        public Optional<PlannedChange> expectedChange() {
            boolean exists = !local.revisions().isEmpty();
            // A snapshot may contain an older history.
            boolean differs =
                    !appendTo(local, Optional.empty()).equals(local) || (exists && !operation.appliesClusterPlan());
            return differs
                    ? Optional.of(ObjectChanges.createOrUpdate(RecordPlanStep.CONFIG_MAP, exists))
                    : Optional.empty();
        }

        @Override
        public Optional<PlannedChange> findChange(Secret kubeconfig) throws ProblemException, InterruptedException {
            PlanRecords.Live live = records.readCluster(kubeconfig);
            return desired(live).equals(live.history())
                    ? Optional.empty()
                    : Optional.of(ObjectChanges.createOrUpdate(
                            RecordPlanStep.CONFIG_MAP,
                            !live.history().revisions().isEmpty()));
        }

        @Override
        public void write(Secret kubeconfig) throws ProblemException, InterruptedException {
            PlanRecords.Live live = records.readCluster(kubeconfig);
            records.write(desired(live), file(), live);
        }

        private PlanHistory desired(PlanRecords.Live live) throws ProblemException {
            return appendTo(records.newest(Optional.of(live)), Optional.of(live));
        }

        PlanHistory appendTo(PlanHistory history, Optional<PlanRecords.Live> live) {
            if (!operation.storesPlan()) {
                return history;
            }
            return startIfEmpty(history, update.withoutNewNode())
                    .append(PlanSetting.allOf(update.draft()))
                    .withUnplannedNodes(
                            live.isPresent() ? unplannedNodes(records.spec(), live) : history.unplannedNodes());
        }

        Optional<Path> file() {
            return update.file().filter(_ -> operation.storesPlan());
        }
    }

    /**
     * Records that nodes have left the cluster. Call this before they are deleted from the plan, because only then can
     * an interrupted removal be run again. A removal applies nothing else from its plan, which may be stale.
     */
    public void recordRemoval(ClusterSpec spec, PlanUpdate before, List<String> nodes)
            throws ProblemException, InterruptedException {
        PlanRecords records = records(spec);
        PlanRecords.Live live = records.requireCluster();
        PlanHistory history = startIfEmpty(records.newest(Optional.of(live)), before.draft());
        boolean wasCurrent = PlanSetting.allOf(before.draft()).equals(history.current())
                || lastApplied(records, before).equals(Optional.of(PlanHistory.checksum(history.current())));
        Set<PlanSetting> remaining = history.current().stream()
                .filter(setting -> !nodes.contains(setting.node()))
                .collect(Collectors.toSet());
        records.write(history.append(remaining), before.file().filter(_ -> wasCurrent), live);
    }

    /** Returns the names of the nodes that earlier plans had and that have left the cluster. Read-only. */
    public Set<String> findRemovedNodes(ClusterSpec spec) throws ProblemException, InterruptedException {
        PlanRecords records = records(spec);
        return records.newest(records.readCluster()).removedNodes();
    }

    private static PlanHistory startIfEmpty(PlanHistory history, ClusterDraft plan) {
        return history.revisions().isEmpty() ? history.append(PlanSetting.allOf(plan)) : history;
    }

    private static Optional<String> lastApplied(PlanRecords records, PlanUpdate update) throws ProblemException {
        Optional<Path> file = update.file();
        return file.isPresent() ? records.lastAppliedFrom(file.get()) : Optional.empty();
    }

    private static Set<String> unplannedNodes(ClusterSpec spec, Optional<PlanRecords.Live> live) {
        return live.stream()
                .flatMap(cluster -> cluster.nodes().stream())
                .filter(node ->
                        UnplannedNodes.findProblem(List.of(node), spec.nodes()).isPresent())
                .map(node -> node.name())
                .collect(Collectors.toSet());
    }

    private Set<PlanSetting> storedSettings(ClusterSpec spec) throws ProblemException {
        Optional<ClusterDraft> stored = PlanSaver.loadStored(clusters, spec.name());
        return stored.isPresent() ? PlanSetting.allOf(stored.get()) : Set.of();
    }

    private PlanRecords records(ClusterSpec spec) throws ProblemException {
        return new PlanRecords(spec, ports.forCluster(spec), clusters.folder(spec.name()), clock.instant());
    }

    private static String abbreviate(List<String> items) {
        return items.isEmpty()
                ? "-"
                : items.stream().limit(MAX_LISTED).collect(Collectors.joining("; "))
                        + (items.size() > MAX_LISTED ? "; … (+" + (items.size() - MAX_LISTED) + ")" : "");
    }
}
