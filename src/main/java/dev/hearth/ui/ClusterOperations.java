// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui;

import dev.hearth.domain.cluster.AcceptedRisks;
import dev.hearth.domain.cluster.AdoptionResult;
import dev.hearth.domain.cluster.ClusterDraft;
import dev.hearth.domain.cluster.ClusterHealth;
import dev.hearth.domain.cluster.ClusterSpec;
import dev.hearth.domain.cluster.EtcdSnapshotListing;
import dev.hearth.domain.cluster.LocalVolume;
import dev.hearth.domain.cluster.NodeSpec;
import dev.hearth.domain.platform.ReplicaIncrease;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.domain.release.ReleaseFile;
import dev.hearth.domain.release.Releases;
import dev.hearth.domain.secret.SecretRef;
import dev.hearth.port.DownloadEstimate;
import dev.hearth.port.Preflight;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Operations on an existing cluster. Most of them return a plan for the same engine that builds a cluster. Creating a
 * plan changes nothing.
 */
public interface ClusterOperations {
    /**
     * Plans the removal of a node.
     *
     * @param spec a specification that contains the node and at least one other server
     * @param acceptedRisks the losses that the user has accepted; a removal that would lose more is refused
     * @param planFile a plan file to remove the node from at the end, in addition to the locally stored plan; empty if
     *     there is none
     */
    Workbench.PreparedPlan removeNode(
            ClusterSpec spec, NodeSpec node, AcceptedRisks acceptedRisks, Optional<Path> planFile)
            throws ProblemException, InterruptedException;

    /** Returns the volumes that exist only on this node and would be lost with it. Read-only. */
    List<LocalVolume> localVolumes(ClusterSpec spec, NodeSpec node) throws ProblemException, InterruptedException;

    /** Plans the removal of k3s, and of everything that Hearth wrote, from all nodes. */
    Workbench.PreparedPlan uninstall(ClusterSpec spec) throws ProblemException, InterruptedException;

    /** Plans a failover test, which moves the VIP to another server and measures the interruption. */
    Workbench.PreparedPlan testFailover(ClusterSpec spec) throws ProblemException, InterruptedException;

    /**
     * Plans a check of whether a recovery kit could restore the cluster.
     *
     * @param passphrase the passphrase that decrypts the kit
     */
    Workbench.PreparedPlan verifyRecoveryKit(ClusterSpec spec, Path kit, SecretRef passphrase)
            throws ProblemException, InterruptedException;

    /**
     * Returns the full plan for an existing cluster, which corrects drift and creates missing resources. It changes
     * nothing if no cluster exists.
     */
    Workbench.PreparedPlan repair(ClusterSpec spec) throws ProblemException, InterruptedException;

    /** Like {@link #repair}, but also rotates the sealing key and writes the new key to the recovery kit. */
    Workbench.PreparedPlan rotateSealingKey(ClusterSpec spec) throws ProblemException, InterruptedException;

    /**
     * Returns the plan for a new cluster as a bash script that can be read and run without Hearth. Upstream files are
     * embedded in the script, so they are downloaded if they are not cached. No node is contacted.
     *
     * @throws ProblemException EXPORT_ADOPTED, EXPORT_MENDS, or any problem of
     *     {@link dev.hearth.port.ArtifactRepository#fetch}
     */
    String exportScript(ClusterSpec spec) throws ProblemException, InterruptedException;

    /**
     * Estimates what a plan will download: the sizes and checksums of its files, the images that nodes pull, and the
     * expected speed. Read-only. Values that cannot be determined are omitted.
     *
     * @param files the files that the plan needs, cached or not
     */
    DownloadEstimate estimateDownloads(ClusterSpec spec, Releases releases, List<ReleaseFile> files)
            throws ProblemException, InterruptedException;

    /** Lists the etcd snapshots on all servers. Read-only. */
    EtcdSnapshotListing snapshots(ClusterSpec spec) throws ProblemException, InterruptedException;

    /** Plans an etcd snapshot on a running server. */
    Workbench.PreparedPlan takeSnapshot(ClusterSpec spec) throws ProblemException, InterruptedException;

    /**
     * Plans the restore of an etcd snapshot. All servers are stopped, and changes made after the snapshot are lost.
     *
     * @param snapshot the snapshot name, as listed by {@link #snapshots}
     */
    Workbench.PreparedPlan restore(ClusterSpec spec, String snapshot) throws ProblemException, InterruptedException;

    /**
     * Returns the distinct k3s versions running in the cluster, or an empty set if the cluster does not report them.
     */
    Set<String> runningK3sVersions(ClusterSpec spec) throws InterruptedException;

    /**
     * Plans an upgrade to the currently planned k3s patch release. It takes a snapshot first and then upgrades one node
     * at a time.
     */
    Workbench.PreparedPlan upgrade(ClusterSpec spec) throws ProblemException, InterruptedException;

    /**
     * Generates a plan from a cluster that Hearth did not create. Read-only.
     *
     * @param seed the cluster name, the SSH login, and one of its servers as the only node
     */
    AdoptionResult adopt(ClusterDraft seed) throws ProblemException, InterruptedException;

    /**
     * Lists the servers of the cluster that a kubeconfig points to, ready ones first. Read-only.
     *
     * @throws ProblemException ADOPT_KUBECONFIG, KUBECONFIG_UNREADABLE if the file does not exist, or the reason why
     *     the API server is unreachable
     */
    List<ClusterDraft.Node> servers(Path kubeconfig) throws ProblemException, InterruptedException;

    /**
     * Returns prepared commits that raise replica counts from two to three in the user's files in the repository, and
     * for Argo CD if the plan allows more replicas. Suggestions that the user declined are omitted. Read-only.
     */
    List<ReplicaIncrease> suggestReplicaIncreases(ClusterSpec spec) throws ProblemException, InterruptedException;

    /**
     * Pushes one suggested replica increase.
     *
     * @param target a workload in the user's files; Argo CD's replica counts follow the plan and are written by a run
     * @return the commit, or empty if nothing is left to change
     */
    Optional<String> pushReplicaIncrease(ClusterSpec spec, ReplicaIncrease.Target target)
            throws ProblemException, InterruptedException;

    /** Stops suggesting this replica increase for the cluster. */
    void declineReplicaIncrease(ClusterSpec spec, ReplicaIncrease.Target target) throws ProblemException;

    /** Checks the current health of the cluster. Read-only. */
    ClusterHealth health(ClusterSpec spec) throws ProblemException, InterruptedException;

    /**
     * Returns the certificate of the private CA in PEM format. Read-only.
     *
     * @throws ProblemException AUTHORITY_ABSENT, or the reason why the API server is unreachable
     */
    String rootCaCertificate(ClusterSpec spec) throws ProblemException, InterruptedException;

    /**
     * Like {@link #health}, for callers that check nothing else. If a reachable cluster does not report its health, the
     * cause is thrown as a problem.
     */
    ClusterHealth requireHealth(ClusterSpec spec) throws ProblemException, InterruptedException;

    /**
     * Checks whether the cluster would accept a new node. This complements the preflight checks of the machine.
     * Read-only.
     *
     * @param extendedSpec the specification that includes the new node
     */
    List<Preflight.Finding> checkJoin(ClusterSpec extendedSpec, NodeSpec node)
            throws ProblemException, InterruptedException;

    /**
     * Returns the plan with one additional node. The Git repository is contacted only once. If it is unreachable, a dry
     * run immediately finds the steps that it blocks, and the node does not have to wait for them.
     */
    Workbench.PreparedPlan addNode(ClusterSpec extendedSpec) throws ProblemException, InterruptedException;
}
