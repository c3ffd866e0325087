// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui;

import dev.hearth.domain.cluster.Adoption;
import dev.hearth.domain.cluster.ClusterDraft;
import dev.hearth.domain.cluster.ClusterSpec;
import dev.hearth.domain.cluster.Concessions;
import dev.hearth.domain.cluster.Health;
import dev.hearth.domain.cluster.LocalVolume;
import dev.hearth.domain.cluster.NodeSpec;
import dev.hearth.domain.cluster.Snapshots;
import dev.hearth.domain.platform.MoreCopies;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.domain.release.Download;
import dev.hearth.domain.release.Releases;
import dev.hearth.domain.secret.SecretRef;
import dev.hearth.port.Preflight;
import dev.hearth.port.Supplies;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** What is done to a cluster that stands, beside building it: plans for the same engine. Making one changes nothing. */
public interface Operations {
    /**
     * A node leaves its cluster.
     *
     * @param spec with the node, and a server beside it
     * @param concessions what is given up with it: refused is a removal that takes more
     * @param planFile that the node is struck from at last, beside the plan that is kept here; empty when it is that
     *     alone
     */
    Workbench.Prepared remove(ClusterSpec spec, NodeSpec leaving, Concessions concessions, Optional<Path> planFile)
            throws ProblemException, InterruptedException;

    /** The volumes of the cluster that only this node has, and that are lost with it; looks and changes nothing. */
    List<LocalVolume> volumes(ClusterSpec spec, NodeSpec leaving) throws ProblemException, InterruptedException;

    /** k3s and all that Hearth wrote leave all nodes. */
    Workbench.Prepared uninstall(ClusterSpec spec) throws ProblemException, InterruptedException;

    /** The shared address moves to another server, measured. */
    Workbench.Prepared drill(ClusterSpec spec) throws ProblemException, InterruptedException;

    /**
     * Whether a recovery kit would bring the cluster back.
     *
     * @param passphrase opens it
     */
    Workbench.Prepared checkKit(ClusterSpec spec, Path kit, SecretRef passphrase)
            throws ProblemException, InterruptedException;

    /**
     * The whole plan for a cluster that stands: what drifted is put right, what is missing is made; where none stands,
     * nothing is changed.
     */
    Workbench.Prepared repair(ClusterSpec spec) throws ProblemException, InterruptedException;

    /** As {@link #repair}, and the cluster gets another sealing key, which the recovery kit is written with. */
    Workbench.Prepared newSealingKey(ClusterSpec spec) throws ProblemException, InterruptedException;

    /**
     * The plan of a new cluster as a script for bash, which people read and run without Hearth. What upstream publishes
     * is downloaded when it is not here yet, for it stands in the script; nothing is asked of machines.
     *
     * @throws ProblemException EXPORT_ADOPTED, EXPORT_MENDS, and as {@link dev.hearth.port.Artifacts#fetch}
     */
    String script(ClusterSpec spec) throws ProblemException, InterruptedException;

    /**
     * What a plan will bring from outside: lengths and checksums of its files, the images that nodes pull, and how fast
     * all that may come. Changes nothing; what nobody tells is left out.
     *
     * @param files that the plan needs, here or not
     */
    Supplies supplies(ClusterSpec spec, Releases releases, List<Download> files)
            throws ProblemException, InterruptedException;

    /** The snapshots of etcd on all servers; looks and changes nothing. */
    Snapshots snapshots(ClusterSpec spec) throws ProblemException, InterruptedException;

    /** A snapshot of etcd, on a server that runs. */
    Workbench.Prepared takeSnapshot(ClusterSpec spec) throws ProblemException, InterruptedException;

    /**
     * The cluster goes back to a snapshot: all servers end, and what came after it is lost.
     *
     * @param snapshot its name, as in {@link #snapshots}
     */
    Workbench.Prepared restore(ClusterSpec spec, String snapshot) throws ProblemException, InterruptedException;

    /** The versions of k3s that run in the cluster, each once; empty when it does not say. */
    Set<String> running(ClusterSpec spec) throws InterruptedException;

    /** A newer patch of k3s, the one that is planned now: a snapshot first, then one node at a time. */
    Workbench.Prepared upgrade(ClusterSpec spec) throws ProblemException, InterruptedException;

    /**
     * A plan of a cluster that other hands made; looks and changes nothing.
     *
     * @param start the cluster's name, how to log in, and one of its servers as the only node
     */
    Adoption adopt(ClusterDraft start) throws ProblemException, InterruptedException;

    /**
     * The servers of a cluster that somebody has a kubeconfig of, those that are ready first; looks and changes
     * nothing.
     *
     * @throws ProblemException ADOPT_KUBECONFIG, KUBECONFIG_UNREADABLE when there is no such file, and what keeps the
     *     API from answering
     */
    List<ClusterDraft.Node> servers(Path kubeconfig) throws ProblemException, InterruptedException;

    /**
     * Prepared commits for three copies of what the owner's files in the repository have two of, and Argo CD when the
     * plan may ask for more of it, but not what the user declined; looks and changes nothing.
     */
    List<MoreCopies> copies(ClusterSpec spec) throws ProblemException, InterruptedException;

    /**
     * Pushes one of them.
     *
     * @param what the owner's files have; Argo CD's follow the plan, and a run writes them
     * @return the commit; empty when there is nothing to change any more
     */
    Optional<String> pushCopies(ClusterSpec spec, MoreCopies.What what) throws ProblemException, InterruptedException;

    /** One of them is never offered again for this cluster. */
    void declineCopies(ClusterSpec spec, MoreCopies.What what) throws ProblemException;

    /** What of the cluster works now; looks and changes nothing. */
    Health health(ClusterSpec spec) throws ProblemException, InterruptedException;

    /**
     * The certificate of the home's own CA, in PEM; looks and changes nothing.
     *
     * @throws ProblemException AUTHORITY_ABSENT, and what keeps the API from answering
     */
    String authority(ClusterSpec spec) throws ProblemException, InterruptedException;

    /**
     * As {@link #health}, for whoever looks at nothing else: why a cluster that answers does not say how it is, is a
     * problem.
     */
    Health works(ClusterSpec spec) throws ProblemException, InterruptedException;

    /**
     * Whether the cluster itself would take a new node, beside what preflight finds on the machine; looks and changes
     * nothing.
     *
     * @param grown the plan with that node in it
     */
    List<Preflight.Finding> newcomer(ClusterSpec grown, NodeSpec node) throws ProblemException, InterruptedException;

    /**
     * The plan with a node more. The repository is asked once: where it is out of reach, a look finds at once which
     * steps are held up by it, and the node need not wait for them.
     */
    Workbench.Prepared grow(ClusterSpec grown) throws ProblemException, InterruptedException;
}
