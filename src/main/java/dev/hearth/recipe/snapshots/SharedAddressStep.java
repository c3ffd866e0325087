// SPDX-License-Identifier: Apache-2.0
package dev.hearth.recipe.snapshots;

import dev.hearth.domain.cluster.ClusterSpec;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.domain.release.Releases;
import dev.hearth.engine.plan.Change;
import dev.hearth.engine.plan.Edge;
import dev.hearth.engine.plan.Patience;
import dev.hearth.engine.plan.Probe;
import dev.hearth.engine.plan.Step;
import dev.hearth.engine.plan.StepContext;
import dev.hearth.engine.plan.StepInfo;
import dev.hearth.manifest.KubeVip;
import dev.hearth.port.ClusterApi;
import dev.hearth.port.LiveObject;
import dev.hearth.port.Manifest;
import dev.hearth.port.Network;
import dev.hearth.recipe.shared.AnyServer;
import dev.hearth.recipe.shared.EtcdTiming;
import dev.hearth.recipe.shared.LiveKubeVip;
import dev.hearth.recipe.shared.NodeStepInfo;
import dev.hearth.recipe.shared.Ports;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Sees that the restored server announces the address by which the others join: kube-vip has the one from before. The
 * release stays as it is, so that nothing has to be fetched. The server's pod is deleted: the others' are on machines
 * that do not run yet, and the DaemonSet replaces one at a time.
 */
final class SharedAddressStep implements Step {
    private static final Duration PATIENCE = Duration.ofSeconds(2);
    private final ClusterSpec spec;
    private final Ports ports;

    SharedAddressStep(ClusterSpec spec, Ports ports) {
        this.spec = spec;
        this.ports = ports;
    }

    @Override
    public StepInfo info() {
        return NodeStepInfo.onCluster(
                SnapshotIds.ADDRESS,
                SnapshotIds.COMPONENT,
                Patience.upTo(Duration.ofMinutes(3), Duration.ofSeconds(5), LiveKubeVip.DAEMON_SET.toString()),
                List.of(Edge.hard(SnapshotIds.RESTORED, "api")));
    }

    /** When the address is a new one, k3s on the others would only fail before somebody answers there. */
    @Override
    public Probe probe(StepContext context) throws ProblemException, InterruptedException {
        Probe announced = announced(context);
        boolean silent = context.acted()
                && announced instanceof Probe.Satisfied
                && ports.network()
                        .api(spec.addresses().vip(), PATIENCE)
                        .filter(Network.ApiAnswer::pong)
                        .isEmpty();
        return silent ? Probe.needed(spec.addresses().vip() + " silent") : announced;
    }

    private Probe announced(StepContext context) throws ProblemException, InterruptedException {
        return AnyServer.ask(spec, ports, context, api -> {
            Optional<LiveObject> kubeVip = api.objects().get(LiveKubeVip.DAEMON_SET);
            List<LiveObject> old = old(api, context);
            if (old.isEmpty()
                    && kubeVip.filter(found -> differs(found, "spec", "template", "spec", "containers"))
                            .isEmpty()) {
                return Probe.satisfied(
                        spec.addresses().vip() + (kubeVip.isPresent() ? " as planned" : ", no kube-vip"));
            }
            return Probe.needed(
                    "kube-vip has another address than " + spec.addresses().vip(),
                    new Change(Change.Verb.CHANGE, LiveKubeVip.DAEMON_SET.toString(), "cluster"));
        });
    }

    @Override
    public void act(StepContext context) throws ProblemException, InterruptedException {
        AnyServer.ask(spec, ports, context, api -> {
            LiveObject there = api.objects().get(LiveKubeVip.DAEMON_SET).orElseThrow();
            for (Manifest manifest : planned(there, context)) {
                api.apply(manifest);
            }
            for (LiveObject pod : old(api, context)) {
                context.log("delete " + pod.ref());
                api.objects().delete(pod.ref());
            }
            return there;
        });
    }

    private List<Manifest> planned(LiveObject there, StepContext context) {
        LiveObject container =
                there.items("spec", "template", "spec", "containers").getFirst();
        Releases.KubeVip release = new Releases.KubeVip(
                there.texts("metadata", "labels").getOrDefault("app.kubernetes.io/version", ""),
                container.text("image").orElseThrow());
        return KubeVip.manifests(
                spec.addresses().vip(),
                LiveKubeVip.setting(container, "vip_interface").orElse(null),
                release,
                EtcdTiming.of(spec, context).kubeVip());
    }

    /** Pods on the restored server that announce another address. */
    private List<LiveObject> old(ClusterApi api, StepContext context) throws ProblemException, InterruptedException {
        String source = context.require(SnapshotIds.SOURCE).name();
        return api
                .objects()
                .list("v1", "Pod", KubeVip.NAMESPACE, "app.kubernetes.io/name=" + KubeVip.DAEMON_SET)
                .stream()
                .filter(pod ->
                        pod.text("spec", "nodeName").filter(source::equals).isPresent()
                                && differs(pod, "spec", "containers"))
                .toList();
    }

    private boolean differs(LiveObject object, String... containers) {
        return object.items(containers).stream()
                .flatMap(container -> LiveKubeVip.setting(container, "address").stream())
                .anyMatch(address -> !address.equals(spec.addresses().vip().toString()));
    }
}
