// SPDX-License-Identifier: Apache-2.0
package dev.hearth.provision.kubevip;

import dev.hearth.domain.cluster.ClusterSpec;
import dev.hearth.domain.cluster.NodeSpec;
import dev.hearth.domain.kubernetes.KubernetesManifest;
import dev.hearth.domain.kubernetes.LiveObject;
import dev.hearth.domain.message.LocalizableMessage;
import dev.hearth.domain.message.MessageKey;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.domain.release.Releases;
import dev.hearth.engine.plan.Edge;
import dev.hearth.engine.plan.PlannedChange;
import dev.hearth.engine.plan.ProbeResult;
import dev.hearth.engine.plan.RetryPolicy;
import dev.hearth.engine.plan.Step;
import dev.hearth.engine.plan.StepContext;
import dev.hearth.engine.plan.StepInfo;
import dev.hearth.node.NodeFacts;
import dev.hearth.port.KubernetesApi;
import dev.hearth.provision.cluster.AddressConflictCheck;
import dev.hearth.provision.context.ApiFailover;
import dev.hearth.provision.context.OutputKeys;
import dev.hearth.provision.context.StepPorts;
import dev.hearth.provision.export.ScriptExportable;
import dev.hearth.provision.export.ScriptSection;
import dev.hearth.provision.k3s.config.EtcdTiming;
import dev.hearth.provision.kubevip.manifest.KubeVipManifests;
import dev.hearth.provision.manifest.NewerVersionCheck;
import dev.hearth.provision.step.ObjectChanges;
import dev.hearth.provision.step.StepIds;
import dev.hearth.provision.step.StepInfos;
import dev.hearth.support.Parallel;
import dev.hearth.support.ShellQuoting;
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
 * Applies kube-vip's manifests. Before the VIP is announced for the first time, the step checks that no other device on
 * the LAN uses it.
 */
public final class InstallKubeVipStep implements Step, ScriptExportable {
    private final ClusterSpec spec;
    private final Releases.KubeVip release;
    private final StepPorts ports;
    /** Manifests by etcd timing and network interface. The interface is null if each server detects its own. */
    private final Map<String, List<KubernetesManifest>> manifestCache = new ConcurrentHashMap<>();

    public InstallKubeVipStep(ClusterSpec spec, Releases.KubeVip release, StepPorts ports) {
        this.spec = spec;
        this.release = release;
        this.ports = ports;
    }

    @Override
    public StepInfo info() {
        return StepInfos.onCluster(
                StepIds.KUBE_VIP,
                "kube-vip",
                RetryPolicy.pollUntil(
                        Duration.ofMinutes(1),
                        Duration.ofSeconds(2),
                        "DaemonSet " + KubeVipManifests.NAMESPACE + "/" + KubeVipManifests.DAEMON_SET),
                List.of(Edge.hard(StepIds.CREDENTIALS, "api"), Edge.recommended(StepIds.READY, "ready")));
    }

    @Override
    public List<PlannedChange> plannedChanges() {
        return manifests(null, EtcdTiming.planned(spec)).stream()
                .map(manifest -> new PlannedChange(
                        PlannedChange.Verb.CREATE, manifest.ref().toString(), "cluster"))
                .toList();
    }

    @Override
    public ProbeResult probe(StepContext context) throws ProblemException, InterruptedException {
        return ApiFailover.call(spec, ports, context, api -> compare(api, context));
    }

    private ProbeResult compare(KubernetesApi api, StepContext context) throws ProblemException, InterruptedException {
        List<PlannedChange> changes = new ArrayList<>();
        boolean drifted = false;
        List<KubernetesManifest> manifests = manifests(api, context);
        List<KubernetesApi.ApplyState> found = Parallel.map(manifests, api::compare);
        for (int i = 0; i < found.size(); i++) {
            String object = manifests.get(i).ref().toString();
            switch (found.get(i)) {
                case SAME -> {}
                case ABSENT -> changes.add(new PlannedChange(PlannedChange.Verb.CREATE, object, "cluster"));
                case DIFFERENT -> {
                    drifted = true;
                    changes.add(ObjectChanges.update(manifests.get(i).ref(), "cluster"));
                }
                case FOREIGN -> {
                    return new ProbeResult.Impossible(
                            Problem.blocking(ProblemCode.OBJECT_FOREIGN, Map.of("object", object)));
                }
            }
        }
        if (changes.isEmpty()) {
            return ProbeResult.satisfied(MessageKey.UP_TO_DATE.of("kube-vip " + release.version()));
        }
        Optional<LocalizableMessage> upgraded = NewerVersionCheck.findNewer(manifests, api, ports.gitOps());
        if (upgraded.isPresent()) {
            return ProbeResult.satisfied(upgraded.get());
        }
        LocalizableMessage reason = LocalizableMessage.list(
                changes.stream().map(PlannedChange::subject).toList());
        return drifted ? new ProbeResult.Drifted(reason, changes) : new ProbeResult.Needed(reason, changes);
    }

    @Override
    public void writeScript(ScriptSection script) {
        AddressConflictCheck.writeScriptCheck(
                script,
                "kubectl -n " + KubeVipManifests.NAMESPACE + " get daemonset " + KubeVipManifests.DAEMON_SET
                        + " >/dev/null 2>&1",
                spec.addresses().vip(),
                spec);
        script.comment(
                "Set the interface only if all servers use the same one and kube-vip cannot detect it from their default routes.");
        script.line("interfaces= routes=");
        for (NodeSpec server : spec.servers()) {
            script.line(
                    "interface=$(" + ShellQuoting.quoteIfNeeded("interface_of", server.name(), server.address()) + ")");
            script.line("interfaces+=\"$interface\"$'\\n'");
            script.line("routes+=\"$(" + ShellQuoting.quoteIfNeeded("default_route", server.name()) + ")\"$'\\n'");
        }
        script.line(
                "if [ \"$routes\" != \"$interfaces\" ] && [ \"$(printf %s \"$interfaces\" | sort -u | wc -l)\" -eq 1 ]; then");
        script.indent(2);
        script.apply("kube-vip", manifests("$interface", EtcdTiming.planned(spec)), "interface");
        script.indent(0);
        script.line("else");
        script.indent(2);
        script.apply("kube-vip-by-route", manifests(null, EtcdTiming.planned(spec)));
        script.indent(0);
        script.line("fi");
    }

    @Override
    public void apply(StepContext context) throws ProblemException, InterruptedException {
        requireUnusedVip(context);
        List<KubernetesManifest> manifests = ApiFailover.call(spec, ports, context, api -> manifests(api, context));
        for (KubernetesManifest manifest : manifests) {
            context.log(MessageKey.APPLYING.of(manifest.ref()));
            ApiFailover.call(spec, ports, context, api -> {
                api.apply(manifest);
                return manifest;
            });
        }
    }

    /**
     * Checks for an IP conflict. Once kube-vip announces the VIP, there is no way to tell which device had it first.
     */
    private void requireUnusedVip(StepContext context) throws ProblemException, InterruptedException {
        String vip = spec.addresses().vip().toString();
        Optional<LiveObject> existing = ApiFailover.call(spec, ports, context, KubeVipSettingsReader::findContainer);
        if (existing.flatMap(container -> KubeVipSettingsReader.findEnv(container, "address"))
                .filter(vip::equals)
                .isPresent()) {
            return;
        }
        Optional<String> mac =
                AddressConflictCheck.findNonClusterMac(spec.addresses().vip(), spec, ports, context);
        if (mac.isPresent()) {
            throw Problem.blocking(ProblemCode.VIP_TAKEN, Map.of("vip", vip, "mac", mac.get()))
                    .asException();
        }
    }

    /**
     * Returns the manifests with the network interface on which kube-vip announces the VIP.
     *
     * <p>If the manifests name no interface, each server uses the interface of its first default route. No interface is
     * named if that default is correct on all servers, so that a server with another interface name can join later, or
     * if the servers' interface names differ. A running kube-vip keeps its setting until the setting is known to be
     * wrong for a server, because changing it restarts kube-vip on all servers.
     */
    private List<KubernetesManifest> manifests(KubernetesApi api, StepContext context)
            throws ProblemException, InterruptedException {
        List<NodeFacts> serverFacts = spec.servers().stream()
                .flatMap(server -> context.find(OutputKeys.facts(server.name())).stream())
                .toList();
        Set<String> interfaces = spec.servers().stream()
                .flatMap(
                        server -> context
                                .find(OutputKeys.facts(server.name()))
                                .flatMap(found -> found.interfaceOf(server.address()))
                                .stream())
                .collect(Collectors.toSet());
        boolean byRoute = interfaces.size() != 1
                || serverFacts.stream()
                        .allMatch(facts -> facts.defaultRouteInterface()
                                .filter(interfaces::contains)
                                .isPresent());
        EtcdTiming timing = EtcdTiming.of(spec, context);
        Optional<LiveObject> existing = KubeVipSettingsReader.findContainer(api);
        if (existing.isPresent()) {
            Optional<String> configured = KubeVipSettingsReader.findEnv(existing.get(), "vip_interface");
            boolean wrongRoute = !byRoute
                    && serverFacts.stream()
                            .anyMatch(facts -> facts.defaultRouteInterface()
                                    .filter(route -> !interfaces.contains(route))
                                    .isPresent());
            boolean stillValid = configured.isEmpty()
                    ? !wrongRoute || serverFacts.size() < spec.servers().size()
                    : interfaces.isEmpty() || interfaces.equals(Set.of(configured.get()));
            if (stillValid) {
                return manifests(configured.orElse(null), timing);
            }
        }
        return manifests(byRoute ? null : interfaces.iterator().next(), timing);
    }

    private List<KubernetesManifest> manifests(@Nullable String networkInterface, EtcdTiming timing) {
        return manifestCache.computeIfAbsent(
                timing + " " + networkInterface,
                any -> KubeVipManifests.manifests(spec.addresses().vip(), networkInterface, release, timing.kubeVip()));
    }
}
