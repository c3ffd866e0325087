// SPDX-License-Identifier: Apache-2.0
package dev.hearth.recipe.snapshots;

import dev.hearth.domain.cluster.ClusterSpec;
import dev.hearth.domain.cluster.NodeSpec;
import dev.hearth.domain.cluster.Snapshot;
import dev.hearth.domain.cluster.Snapshots;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.domain.secret.Secret;
import dev.hearth.engine.plan.Edge;
import dev.hearth.engine.plan.Plan;
import dev.hearth.engine.plan.Step;
import dev.hearth.engine.plan.StepId;
import dev.hearth.node.RestoreMark;
import dev.hearth.recipe.controlplane.ControlPlane;
import dev.hearth.recipe.shared.AccessStep;
import dev.hearth.recipe.shared.Ports;
import dev.hearth.recipe.shared.StepIds;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** What is done with snapshots of etcd. */
public final class SnapshotRecipe {
    private SnapshotRecipe() {}

    /**
     * Looks on all servers; a server that cannot be looked at hides none of the others'. What a server has now is among
     * them where the cluster does not answer, the newest that there is then, and as long as a restore to it has not
     * ended.
     */
    public static Snapshots list(ClusterSpec spec, Ports ports) throws InterruptedException {
        List<Snapshot> found = new ArrayList<>();
        Map<String, Problem> unseen = new TreeMap<>();
        Set<String> begun = new HashSet<>();
        for (NodeSpec server : spec.servers()) {
            try {
                found.addAll(ports.shell(server).snapshots());
                RestoreMark.on(ports.shell(server)).map(RestoreMark::snapshot).ifPresent(begun::add);
            } catch (ProblemException e) {
                unseen.put(server.name(), e.problem());
            }
        }
        if (answers(
                spec.servers().stream()
                        .filter(server -> !unseen.containsKey(server.name()))
                        .toList(),
                ports)) {
            found.removeIf(each -> each.by() == Snapshot.By.NOW && !begun.contains(each.name()));
        }
        found.sort(Comparator.comparing(Snapshot::made).reversed());
        return new Snapshots(found, unseen);
    }

    private static boolean answers(List<NodeSpec> servers, Ports ports) throws InterruptedException {
        for (NodeSpec server : servers) {
            try {
                Optional<Secret> kubeconfig = ports.shell(server).kubeconfig();
                if (kubeconfig.isPresent()) {
                    ports.apis()
                            .open(server.address().toString(), kubeconfig.get())
                            .version();
                    return true;
                }
            } catch (ProblemException e) {
                // the next may
            }
        }
        return false;
    }

    /** @param name that the file's begins with */
    public static Plan take(ClusterSpec spec, String name, Ports ports) {
        List<Step> steps = new ArrayList<>();
        spec.servers().forEach(server -> steps.addAll(ControlPlane.look(spec, server, ports)));
        steps.add(new AccessStep(spec, ports));
        steps.add(new TakeSnapshotStep(name, List.of(Edge.hard(StepIds.ACCESS, "api")), ports));
        return Plan.of(steps, true);
    }

    /**
     * All servers end, one becomes the cluster with the snapshot's content, the others' data is put aside, and they
     * join it one after the other (k3s documentation, "Restore a Cluster Using a Snapshot"). Each server keeps a mark
     * of how far it is, so the same plan goes on where it was cut short. The marks go when the servers are whole: an
     * agent has no old data, and one that is away holds nothing up.
     */
    public static Plan restore(ClusterSpec spec, String name, Ports ports) {
        List<Step> steps = new ArrayList<>();
        List<Edge> stopped = new ArrayList<>();
        List<Edge> cleared = new ArrayList<>();
        for (NodeSpec server : spec.servers()) {
            steps.addAll(ControlPlane.look(spec, server, ports));
            stopped.add(Edge.hard(SnapshotIds.stop(server), "stopped"));
            cleared.add(Edge.hard(SnapshotIds.clear(server), "cleared"));
        }
        steps.add(new FindSnapshotStep(spec, name, ports));
        steps.add(new OtherServersStep(spec, ports));
        spec.servers().forEach(server -> steps.add(new StopStep(server, ports)));
        steps.add(new ResetStep(spec, name, stopped, ports));
        spec.servers().forEach(server -> steps.add(new ClearStep(spec, server, ports)));
        steps.add(new RestoredServerStep(spec, cleared, ports));
        steps.add(new SharedAddressStep(spec, ports));
        StepId before = SnapshotIds.ADDRESS;
        for (NodeSpec server : spec.servers()) {
            steps.add(new RejoinStep(spec, server, before, ports));
            before = SnapshotIds.rejoin(server);
        }
        steps.add(new UnplannedServersStep(spec, before, ports));
        ClusterSpec servers = spec;
        for (NodeSpec agent : spec.agents()) {
            steps.addAll(ControlPlane.look(spec, agent, ports));
            steps.add(new RejoinStep(spec, agent, before, ports));
            servers = servers.without(agent);
        }
        steps.add(ControlPlane.whole(servers, List.of(Edge.hard(SnapshotIds.UNPLANNED, "members")), ports));
        steps.add(new ForgetStep(spec, ports));
        return Plan.of(steps, true);
    }
}
