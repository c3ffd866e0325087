// SPDX-License-Identifier: Apache-2.0
package dev.hearth.provision.common.cluster;

import dev.hearth.domain.cluster.ClusterSpec;
import dev.hearth.domain.cluster.NodeSpec;
import dev.hearth.domain.kubernetes.KubernetesNode;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.domain.problem.RetryHint;
import dev.hearth.domain.storage.DataVolume;
import dev.hearth.domain.storage.LastHealthyCopy;
import dev.hearth.domain.storage.VolumeCopy;
import dev.hearth.engine.plan.StepContext;
import dev.hearth.port.KubernetesApi;
import dev.hearth.provision.common.context.ApiFailover;
import dev.hearth.provision.common.context.StepPorts;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The rules for interrupting a node that holds copies of databases or Longhorn volumes. Every drain, reboot and k3s
 * restart passes through them.
 *
 * <p>They protect only copies that can come back. A volume that has no other copy at all is unavailable while its node
 * is, and a detached volume is not rebuilt.
 */
public record CopyGuard(ClusterSpec spec, NodeSpec node, StepPorts ports) {
    /**
     * Checks that the node does not have the last healthy copy of a volume whose other copies are offline.
     *
     * @throws ProblemException LAST_HEALTHY_COPY, with Retry.SOON because another node may be about to return
     */
    public void requireOtherCopy(StepContext context) throws ProblemException, InterruptedException {
        Optional<Problem> problem = LastHealthyCopy.findProblem(
                node.name(), readWithDisks(context).inventory().volumes());
        if (problem.isPresent()) {
            throw problem.get().withRetry(RetryHint.SOON).asException();
        }
    }

    /**
     * Waits until the node's volumes have regained their copies on the other running nodes, for example after those
     * were restarted.
     *
     * @throws ProblemException VOLUME_REBUILD_INCOMPLETE
     */
    public void awaitRebuilds(StepContext context) throws ProblemException, InterruptedException {
        List<DataVolume> pending = RebuildWait.await(() -> findRecovering(context), context);
        if (!pending.isEmpty()) {
            throw RebuildWait.timeout(node.name(), pending).asException();
        }
    }

    private List<DataVolume> findRecovering(StepContext context) throws ProblemException, InterruptedException {
        NodeCopies copies = readWithDisks(context);
        List<DataVolume> degraded = copies.volumes()
                .filter(volume -> volume.attached() && copies.isHealthyHere(volume) && !volume.hasAllCopies())
                .toList();
        if (degraded.isEmpty()) {
            return degraded;
        }
        Set<String> reusable = ApiFailover.call(spec, ports, context, CopyGuard::findNodesWithTheirDisks);
        return degraded.stream()
                .filter(volume -> copies.unhealthyElsewhere(volume)
                        // A replica fails whenever its node restarts, and Longhorn then rebuilds it in place.
                        .anyMatch(copy -> copy.isStarting()
                                || (copy.state() == VolumeCopy.State.FAILED
                                        && volume.kind() == DataVolume.Kind.LONGHORN
                                        && reusable.contains(copy.node()))))
                .toList();
    }

    /** The disks of a replaced node are added again only at the end of a run, so waiting for them would never end. */
    private static Set<String> findNodesWithTheirDisks(KubernetesApi api)
            throws ProblemException, InterruptedException {
        Set<String> nodes =
                api.nodes().stream().map(KubernetesNode::name).collect(Collectors.toCollection(HashSet::new));
        ReplacedDisks.list(api.objects()).forEach(replaced -> nodes.remove(replaced.node()));
        return nodes;
    }

    /**
     * Counts a database instance without its directory as failed. Kubernetes shows it as starting, but only the end of
     * a repair replaces it, so a restart in that repair would wait for it in vain.
     */
    private NodeCopies readWithDisks(StepContext context) throws ProblemException, InterruptedException {
        StorageInventory inventory = read(context).inventory();
        List<VolumeCopy> missing = new ArrayList<>();
        for (DatabaseInstance instance : DatabaseInstance.listIn(inventory)) {
            List<VolumeObject> own = inventory.persistentVolumes().stream()
                    .filter(instance::uses)
                    .toList();
            if (instance.copy().state() == VolumeCopy.State.NOT_READY
                    && !VolumeDirectory.list(own, spec, Set.of(), ports, context).stream()
                            .allMatch(VolumeDirectory::exists)) {
                missing.add(instance.copy());
            }
        }
        List<DataVolume> volumes = inventory.volumes().stream()
                .map(volume -> volume.withFailed(missing))
                .toList();
        return new NodeCopies(node.name(), new StorageInventory(volumes, inventory.persistentVolumes()));
    }

    /** Returns the current copies. */
    public NodeCopies read(StepContext context) throws ProblemException, InterruptedException {
        return ApiFailover.call(
                spec, ports, context, api -> NodeCopies.read(spec, node, ports.network(), api.objects()));
    }
}
