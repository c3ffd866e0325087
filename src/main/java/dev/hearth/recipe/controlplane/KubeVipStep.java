// SPDX-License-Identifier: Apache-2.0
package dev.hearth.recipe.controlplane;

import dev.hearth.domain.cluster.ClusterSpec;
import dev.hearth.domain.cluster.NodeSpec;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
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
import dev.hearth.node.NodeFacts;
import dev.hearth.port.ClusterApi;
import dev.hearth.port.LiveObject;
import dev.hearth.port.Manifest;
import dev.hearth.port.ShellWords;
import dev.hearth.recipe.script.Script;
import dev.hearth.recipe.script.Scripted;
import dev.hearth.recipe.shared.AnyServer;
import dev.hearth.recipe.shared.EtcdTiming;
import dev.hearth.recipe.shared.Keys;
import dev.hearth.recipe.shared.LiveKubeVip;
import dev.hearth.recipe.shared.NodeStepInfo;
import dev.hearth.recipe.shared.Ports;
import dev.hearth.recipe.shared.SideBySide;
import dev.hearth.recipe.shared.StepIds;
import dev.hearth.recipe.shared.Strangers;
import dev.hearth.recipe.shared.Upgraded;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Applies kube-vip's objects. Before the address is announced for the first time it asks the LAN whether somebody else
 * has it.
 */
final class KubeVipStep implements Step, Scripted {
    private final ClusterSpec spec;
    private final Releases.KubeVip release;
    private final Ports ports;
    /** By timing and network interface; none where each server finds its own. */
    private final Map<String, List<Manifest>> made = new ConcurrentHashMap<>();

    KubeVipStep(ClusterSpec spec, Releases.KubeVip release, Ports ports) {
        this.spec = spec;
        this.release = release;
        this.ports = ports;
    }

    @Override
    public StepInfo info() {
        return NodeStepInfo.onCluster(
                StepIds.KUBE_VIP,
                "kube-vip",
                Patience.upTo(
                        Duration.ofMinutes(1),
                        Duration.ofSeconds(2),
                        "DaemonSet " + KubeVip.NAMESPACE + "/" + KubeVip.DAEMON_SET),
                List.of(Edge.hard(StepIds.CREDENTIALS, "api"), Edge.guidance(StepIds.READY, "ready")));
    }

    @Override
    public List<Change> foreseen() {
        return manifests(null, EtcdTiming.planned(spec)).stream()
                .map(manifest -> new Change(Change.Verb.CREATE, manifest.ref().toString(), "cluster"))
                .toList();
    }

    @Override
    public Probe probe(StepContext context) throws ProblemException, InterruptedException {
        return AnyServer.ask(spec, ports, context, api -> compared(api, context));
    }

    private Probe compared(ClusterApi api, StepContext context) throws ProblemException, InterruptedException {
        List<Change> changes = new ArrayList<>();
        boolean drifted = false;
        List<Manifest> manifests = manifests(api, context);
        List<ClusterApi.Applied> found = SideBySide.all(manifests, api::compare);
        for (int i = 0; i < found.size(); i++) {
            String object = manifests.get(i).ref().toString();
            switch (found.get(i)) {
                case SAME -> {}
                case ABSENT -> changes.add(new Change(Change.Verb.CREATE, object, "cluster"));
                case DIFFERENT -> {
                    drifted = true;
                    changes.add(new Change(Change.Verb.CHANGE, object, "cluster"));
                }
                case FOREIGN -> {
                    return new Probe.Impossible(Problem.blocking(ProblemCode.OBJECT_FOREIGN, Map.of("object", object)));
                }
            }
        }
        if (changes.isEmpty()) {
            return Probe.satisfied("kube-vip " + release.version() + " as planned");
        }
        Optional<String> upgraded = Upgraded.since(manifests, api, ports.upkeep());
        if (upgraded.isPresent()) {
            return Probe.satisfied(upgraded.get());
        }
        String why = changes.stream().map(Change::subject).collect(Collectors.joining(", "));
        return drifted ? new Probe.Drifted(why, changes) : new Probe.Needed(why, changes);
    }

    @Override
    public void script(Script script) {
        Strangers.refuse(
                script,
                "kubectl -n " + KubeVip.NAMESPACE + " get daemonset " + KubeVip.DAEMON_SET + " >/dev/null 2>&1",
                spec.addresses().vip(),
                spec);
        script.note(
                "the interface is named when it is the same on all servers and kube-vip would not find it by their default routes");
        script.line("interfaces= routes=");
        for (NodeSpec server : spec.servers()) {
            script.line("interface=$(" + ShellWords.readable("interface_of", server.name(), server.address()) + ")");
            script.line("interfaces+=\"$interface\"$'\\n'");
            script.line("routes+=\"$(" + ShellWords.readable("default_route", server.name()) + ")\"$'\\n'");
        }
        script.line(
                "if [ \"$routes\" != \"$interfaces\" ] && [ \"$(printf %s \"$interfaces\" | sort -u | wc -l)\" -eq 1 ]; then");
        script.margin(2);
        script.apply("kube-vip", manifests("$interface", EtcdTiming.planned(spec)), "interface");
        script.margin(0);
        script.line("else");
        script.margin(2);
        script.apply("kube-vip-by-route", manifests(null, EtcdTiming.planned(spec)));
        script.margin(0);
        script.line("fi");
    }

    @Override
    public void act(StepContext context) throws ProblemException, InterruptedException {
        refuseTakenAddress(context);
        List<Manifest> manifests = AnyServer.ask(spec, ports, context, api -> manifests(api, context));
        for (Manifest manifest : manifests) {
            context.log("apply " + manifest.ref());
            AnyServer.ask(spec, ports, context, api -> {
                api.apply(manifest);
                return manifest;
            });
        }
    }

    /** Once kube-vip announces this address, nobody can tell who was first. */
    private void refuseTakenAddress(StepContext context) throws ProblemException, InterruptedException {
        String vip = spec.addresses().vip().toString();
        Optional<LiveObject> there = AnyServer.ask(spec, ports, context, LiveKubeVip::container);
        if (there.flatMap(container -> LiveKubeVip.setting(container, "address"))
                .filter(vip::equals)
                .isPresent()) {
            return;
        }
        Optional<String> mac = Strangers.beside(spec.addresses().vip(), spec, ports, context);
        if (mac.isPresent()) {
            throw Problem.blocking(ProblemCode.VIP_TAKEN, Map.of("vip", vip, "mac", mac.get()))
                    .asException();
        }
    }

    /**
     * With the network interface that kube-vip announces the address on. Where none is named, each server takes that of
     * its first default route. So none is named where that is the right one everywhere (a server whose interface has
     * another name may come later), and where the names differ. A kube-vip that stands keeps its setting until a server
     * is seen that it is wrong for: another one restarts kube-vip on all of them.
     */
    private List<Manifest> manifests(ClusterApi api, StepContext context)
            throws ProblemException, InterruptedException {
        List<NodeFacts> seen = spec.servers().stream()
                .flatMap(server -> context.find(Keys.facts(server.name())).stream())
                .toList();
        Set<String> names = spec.servers().stream()
                .flatMap(server ->
                        context
                                .find(Keys.facts(server.name()))
                                .flatMap(found -> found.interfaceOf(server.address()))
                                .stream())
                .collect(Collectors.toSet());
        boolean byRoute = names.size() != 1
                || seen.stream()
                        .allMatch(facts ->
                                facts.defaultRoute().filter(names::contains).isPresent());
        EtcdTiming timing = EtcdTiming.of(spec, context);
        Optional<LiveObject> there = LiveKubeVip.container(api);
        if (there.isPresent()) {
            Optional<String> named = LiveKubeVip.setting(there.get(), "vip_interface");
            boolean wrongRoute = !byRoute
                    && seen.stream()
                            .anyMatch(facts -> facts.defaultRoute()
                                    .filter(route -> !names.contains(route))
                                    .isPresent());
            boolean right = named.isEmpty()
                    ? !wrongRoute || seen.size() < spec.servers().size()
                    : names.isEmpty() || names.equals(Set.of(named.get()));
            if (right) {
                return manifests(named.orElse(null), timing);
            }
        }
        return manifests(byRoute ? null : names.iterator().next(), timing);
    }

    private List<Manifest> manifests(@Nullable String networkInterface, EtcdTiming timing) {
        return made.computeIfAbsent(
                timing + " " + networkInterface,
                any -> KubeVip.manifests(spec.addresses().vip(), networkInterface, release, timing.kubeVip()));
    }
}
