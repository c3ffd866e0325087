// SPDX-License-Identifier: Apache-2.0
package dev.hearth.bootstrap;

import dev.hearth.domain.cluster.AcceptedRisks;
import dev.hearth.domain.cluster.AdoptionResult;
import dev.hearth.domain.cluster.ClusterDraft;
import dev.hearth.domain.cluster.ClusterDraftValidator;
import dev.hearth.domain.cluster.ClusterHealth;
import dev.hearth.domain.cluster.ClusterSpec;
import dev.hearth.domain.cluster.DownloadSources;
import dev.hearth.domain.cluster.EtcdSnapshot;
import dev.hearth.domain.cluster.EtcdSnapshotListing;
import dev.hearth.domain.cluster.LocalVolume;
import dev.hearth.domain.cluster.NodeSpec;
import dev.hearth.domain.cluster.OperationPreconditions;
import dev.hearth.domain.platform.ReplicaIncrease;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.domain.release.ReleaseFile;
import dev.hearth.domain.release.Releases;
import dev.hearth.domain.secret.SecretRef;
import dev.hearth.engine.plan.Plan;
import dev.hearth.port.DownloadEstimate;
import dev.hearth.port.Preflight;
import dev.hearth.provision.adoption.ClusterDiscovery;
import dev.hearth.provision.adoption.ServerDiscovery;
import dev.hearth.provision.argocd.ReplicaAdvisor;
import dev.hearth.provision.context.ExternalServices;
import dev.hearth.provision.estimate.DownloadEstimator;
import dev.hearth.provision.failover.FailoverPlanFactory;
import dev.hearth.provision.health.ClusterHealthCheck;
import dev.hearth.provision.health.JoinPreflight;
import dev.hearth.provision.health.NodeIdentityCheck;
import dev.hearth.provision.health.RootCaReader;
import dev.hearth.provision.recovery.RecoverySteps;
import dev.hearth.provision.removal.NodeRemoval;
import dev.hearth.provision.removal.RemovalPlanFactory;
import dev.hearth.provision.snapshot.SnapshotPlanFactory;
import dev.hearth.ui.ClusterOperations;
import dev.hearth.ui.OperationType;
import dev.hearth.ui.Workbench;
import java.nio.file.Path;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/** Implements the operations on an existing cluster for a real or simulated workbench. */
record WorkbenchOperations(WorkbenchPlanFactory planFactory) implements ClusterOperations {
    private static final DateTimeFormatter SNAPSHOT_TIMESTAMP =
            DateTimeFormatter.ofPattern("yyyyMMdd-HHmmss", Locale.ROOT).withZone(ZoneOffset.UTC);

    @Override
    public Workbench.PreparedPlan removeNode(
            ClusterSpec spec, NodeSpec removedNode, AcceptedRisks acceptedRisks, Optional<Path> planFile)
            throws ProblemException, InterruptedException {
        NodeIdentityCheck.requireSameCluster(spec, planFactory.ports(spec));
        NodeRemoval removal = new NodeRemoval(
                removedNode, acceptedRisks, new PlanNodeInventory(planFactory.workbench(), planFile, spec.name()));
        return prepare(
                spec, OperationType.REMOVAL, RemovalPlanFactory.removeNodePlan(spec, removal, planFactory.ports(spec)));
    }

    @Override
    public List<LocalVolume> localVolumes(ClusterSpec spec, NodeSpec removedNode)
            throws ProblemException, InterruptedException {
        return RemovalPlanFactory.findLocalVolumes(
                spec,
                removedNode,
                planFactory.ports(spec),
                planFactory.workbench().clock().instant());
    }

    @Override
    public Workbench.PreparedPlan uninstall(ClusterSpec spec) throws ProblemException, InterruptedException {
        NodeIdentityCheck.requireSameCluster(spec, planFactory.ports(spec));
        requireNoAdoptedNodes(spec);
        return prepare(
                spec,
                OperationType.UNINSTALL,
                RemovalPlanFactory.uninstallPlan(
                        spec,
                        new WorkstationClusterState(planFactory.workbench(), spec.name()),
                        planFactory.ports(spec)));
    }

    @Override
    public Workbench.PreparedPlan testFailover(ClusterSpec spec) throws ProblemException, InterruptedException {
        NodeIdentityCheck.requireSameCluster(spec, planFactory.ports(spec));
        return prepare(spec, OperationType.DRILL, FailoverPlanFactory.plan(spec, planFactory.ports(spec)));
    }

    @Override
    public Workbench.PreparedPlan verifyRecoveryKit(ClusterSpec spec, Path recoveryKit, SecretRef passphrase)
            throws ProblemException, InterruptedException {
        return prepare(
                spec,
                OperationType.KIT_CHECK,
                RecoverySteps.checkPlan(
                        spec, recoveryKit, passphrase, planFactory.ports(spec), planFactory.recoveryStorage(spec)));
    }

    @Override
    public Workbench.PreparedPlan repair(ClusterSpec spec) throws ProblemException, InterruptedException {
        NodeIdentityCheck.requireSameCluster(spec, planFactory.ports(spec));
        return planFactory.prepareRepair(spec, planFactory.externalServices(spec));
    }

    @Override
    public Workbench.PreparedPlan rotateSealingKey(ClusterSpec spec) throws ProblemException, InterruptedException {
        Optional<Problem> problem = OperationPreconditions.checkSealingKeyRotation(spec);
        if (problem.isPresent()) {
            throw problem.get().asException();
        }
        NodeIdentityCheck.requireSameCluster(spec, planFactory.ports(spec));
        ExternalServices services = planFactory.externalServices(spec);
        return planFactory
                .prepareRepair(
                        spec,
                        new ExternalServices(
                                services.dnsTests(),
                                services.git(),
                                services.recoveryStorage().withNewKey()))
                .withOperation(OperationType.SEALING_KEY);
    }

    @Override
    public String exportScript(ClusterSpec spec) throws ProblemException, InterruptedException {
        return planFactory.exportScript(spec);
    }

    @Override
    public DownloadEstimate estimateDownloads(ClusterSpec spec, Releases releases, List<ReleaseFile> files)
            throws ProblemException, InterruptedException {
        return DownloadEstimator.estimate(spec, releases, files, planFactory.ports(spec));
    }

    @Override
    public EtcdSnapshotListing snapshots(ClusterSpec spec) throws ProblemException, InterruptedException {
        return SnapshotPlanFactory.list(spec, planFactory.ports(spec));
    }

    @Override
    public Workbench.PreparedPlan takeSnapshot(ClusterSpec spec) throws ProblemException, InterruptedException {
        NodeIdentityCheck.requireSameCluster(spec, planFactory.ports(spec));
        String name = EtcdSnapshot.HEARTH_PREFIX
                + SNAPSHOT_TIMESTAMP.format(planFactory.workbench().clock().instant());
        return prepare(spec, OperationType.SNAPSHOT, SnapshotPlanFactory.takePlan(spec, name, planFactory.ports(spec)));
    }

    @Override
    public Workbench.PreparedPlan restore(ClusterSpec spec, String snapshot)
            throws ProblemException, InterruptedException {
        NodeIdentityCheck.requireSameCluster(spec, planFactory.ports(spec));
        requireNoAdoptedNodes(spec);
        return prepare(
                spec, OperationType.RESTORE, SnapshotPlanFactory.restorePlan(spec, snapshot, planFactory.ports(spec)));
    }

    @Override
    public Set<String> runningK3sVersions(ClusterSpec spec) throws InterruptedException {
        return planFactory.runningK3sVersions(spec);
    }

    @Override
    public Workbench.PreparedPlan upgrade(ClusterSpec spec) throws ProblemException, InterruptedException {
        NodeIdentityCheck.requireSameCluster(spec, planFactory.ports(spec));
        requireNoAdoptedNodes(spec);
        return planFactory.prepareUpgrade(spec);
    }

    @Override
    public AdoptionResult adopt(ClusterDraft initialDraft) throws ProblemException, InterruptedException {
        Releases releases =
                planFactory.workbench().artifacts(initialDraft.name().strip()).loadReleases(DownloadSources.upstream());
        return ClusterDiscovery.discover(
                initialDraft,
                ClusterDraftValidator.parseEntryNode(initialDraft),
                releases.k3s(),
                planFactory.workbench().hosts(),
                planFactory.apis());
    }

    @Override
    public List<ClusterDraft.Node> servers(Path kubeconfig) throws ProblemException, InterruptedException {
        return new ServerDiscovery(planFactory.apis(), planFactory.workbench().network())
                .findServers(
                        kubeconfig.toString(),
                        planFactory.workbench().kubeconfigs().load(kubeconfig));
    }

    @Override
    public List<ReplicaIncrease> suggestReplicaIncreases(ClusterSpec spec)
            throws ProblemException, InterruptedException {
        Set<String> declined = declinedSuggestions(spec).readAll();
        return ReplicaAdvisor.findSuggestions(spec, planFactory.externalServices(spec)).stream()
                .filter(increase -> !declined.contains(increase.target().id()))
                .toList();
    }

    @Override
    public Optional<String> pushReplicaIncrease(ClusterSpec spec, ReplicaIncrease.Target target)
            throws ProblemException, InterruptedException {
        return ReplicaAdvisor.push(spec, target, planFactory.externalServices(spec));
    }

    @Override
    public void declineReplicaIncrease(ClusterSpec spec, ReplicaIncrease.Target target) throws ProblemException {
        declinedSuggestions(spec).add(target.id());
    }

    private DeclinedSuggestions declinedSuggestions(ClusterSpec spec) throws ProblemException {
        return new DeclinedSuggestions(
                planFactory.workbench().clusters().folder(spec.name()).resolve("declined"));
    }

    @Override
    public ClusterHealth health(ClusterSpec spec) throws ProblemException, InterruptedException {
        return ClusterHealthCheck.checkLeniently(
                spec, planFactory.ports(spec), planFactory.workbench().clock().instant());
    }

    @Override
    public String rootCaCertificate(ClusterSpec spec) throws ProblemException, InterruptedException {
        return RootCaReader.readPem(
                spec, planFactory.ports(spec), planFactory.workbench().clock().instant());
    }

    @Override
    public ClusterHealth requireHealth(ClusterSpec spec) throws ProblemException, InterruptedException {
        return ClusterHealthCheck.check(
                spec, planFactory.ports(spec), planFactory.workbench().clock().instant());
    }

    @Override
    public List<Preflight.Finding> checkJoin(ClusterSpec expandedSpec, NodeSpec node)
            throws ProblemException, InterruptedException {
        return JoinPreflight.run(
                expandedSpec,
                node,
                planFactory.releases(expandedSpec).k3s(),
                planFactory.ports(expandedSpec),
                planFactory.workbench().clock().instant());
    }

    @Override
    public Workbench.PreparedPlan addNode(ClusterSpec expandedSpec) throws ProblemException, InterruptedException {
        ExternalServices services = planFactory.externalServices(expandedSpec);
        ExternalServices checkedServices = expandedSpec.platform() == null
                ? services
                : new ExternalServices(
                        services.dnsTests(),
                        FailFastGitRemotes.wrapIfUnreadable(
                                services.git(),
                                expandedSpec.platform().git(),
                                services.recoveryStorage().folder()),
                        services.recoveryStorage());
        return planFactory.prepare(expandedSpec, checkedServices).withOperation(OperationType.GROWTH);
    }

    /**
     * Rejects operations on the whole cluster if it has imported nodes.
     *
     * @throws ProblemException with ADOPTED_NODE_STAYS
     */
    private static void requireNoAdoptedNodes(ClusterSpec spec) throws ProblemException {
        Optional<Problem> problem = OperationPreconditions.checkClusterWideChange(spec);
        if (problem.isPresent()) {
            throw problem.get().asException();
        }
    }

    private Workbench.PreparedPlan prepare(ClusterSpec spec, OperationType operationType, Plan plan)
            throws ProblemException, InterruptedException {
        return new Workbench.PreparedPlan(
                        spec,
                        planFactory.workbench().artifacts(spec.name()).loadReleases(DownloadSources.upstream()),
                        plan)
                .withOperation(operationType);
    }
}
