// SPDX-License-Identifier: Apache-2.0
package dev.hearth.recipe.drill;

import dev.hearth.domain.cluster.ClusterSpec;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.engine.plan.Change;
import dev.hearth.engine.plan.Edge;
import dev.hearth.engine.plan.Patience;
import dev.hearth.engine.plan.Probe;
import dev.hearth.engine.plan.Step;
import dev.hearth.engine.plan.StepContext;
import dev.hearth.engine.plan.StepInfo;
import dev.hearth.manifest.KubeVip;
import dev.hearth.port.LiveObject;
import dev.hearth.port.RolloutStatus;
import dev.hearth.recipe.shared.AnyServer;
import dev.hearth.recipe.shared.EtcdTiming;
import dev.hearth.recipe.shared.LiveKubeVip;
import dev.hearth.recipe.shared.Members;
import dev.hearth.recipe.shared.NodeStepInfo;
import dev.hearth.recipe.shared.Ports;
import dev.hearth.recipe.shared.StepIds;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * Ends kube-vip's pod on the node that has the shared address, so that another one takes it, and measures from the
 * desktop how long the API did not answer there. Nothing else is touched: k3s and all pods go on, and the DaemonSet
 * makes a new pod. A drill always drills.
 */
final class FailoverStep implements Step {
    private static final Duration LONGEST = Duration.ofSeconds(60);
    /** Answers in a row that count as there again. */
    private static final int STEADY = 10;

    private static final int ATTEMPTS = 3;
    /** Whoever waits for the lease looks at it at most 4.4 s apart, and then tells the LAN. */
    private static final Duration LOOK = Duration.ofSeconds(5);

    private final ClusterSpec spec;
    private final Ports ports;

    FailoverStep(ClusterSpec spec, Ports ports) {
        this.spec = spec;
        this.ports = ports;
    }

    @Override
    public StepInfo info() {
        return NodeStepInfo.onCluster(
                DrillRecipe.FAILOVER,
                "kube-vip",
                new Patience(
                        "https://" + spec.addresses().vip() + ":6443/ping",
                        Duration.ofSeconds(1),
                        Duration.ofSeconds(20),
                        Duration.ofMinutes(3),
                        1),
                List.of(Edge.hard(StepIds.ACCESS, "api")));
    }

    @Override
    public List<Change> foreseen() {
        return List.of(new Change(Change.Verb.CHANGE, "Lease " + KubeVip.NAMESPACE + "/" + KubeVip.LEASE, "cluster"));
    }

    @Override
    public Probe probe(StepContext context) throws ProblemException, InterruptedException {
        Optional<LiveObject> daemons =
                AnyServer.ask(spec, ports, context, api -> api.objects().get(LiveKubeVip.DAEMON_SET));
        RolloutStatus pods = AnyServer.ask(
                        spec, ports, context, api -> api.daemonSet(KubeVip.NAMESPACE, KubeVip.DAEMON_SET))
                .orElse(new RolloutStatus(0, 0, 0));
        if (context.acted() && pods.complete()) {
            return daemons.flatMap(found -> Failover.marked(found.texts("metadata", "annotations")))
                    .map(Probe::satisfied)
                    .orElseGet(() -> Probe.needed("not measured"));
        }
        if (pods.wanted() < 2) {
            return new Probe.Impossible(
                    Problem.blocking(ProblemCode.DRILL_ONE_SERVER, Map.of("servers", String.valueOf(pods.wanted()))));
        }
        return new Probe.Needed(
                "VIP on " + holder(context).orElse("?") + ", kube-vip " + pods,
                context.acted() ? List.of() : foreseen());
    }

    @Override
    public void act(StepContext context) throws ProblemException, InterruptedException {
        awaitWhole(context);
        String from = holder(context).orElse("");
        Outage outage = new Outage(ports.network(), spec.addresses().vip(), context);
        for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
            end(from, context);
            awaitAnswers(outage, context);
            Optional<String> to = holder(context).filter(node -> !node.equals(from));
            if (to.isPresent()) {
                Failover measured = new Failover(
                        from,
                        to.get(),
                        String.format(Locale.ROOT, "%.1f", outage.silent().toMillis() / 1e3));
                context.log(measured.toString());
                AnyServer.ask(spec, ports, context, api -> {
                    api.objects().annotate(LiveKubeVip.DAEMON_SET, measured.mark());
                    return measured;
                });
                return;
            }
            context.log(from + " took the address back");
        }
        throw Problem.blocking(
                        ProblemCode.DRILL_NOT_MOVED,
                        Map.of("vip", spec.addresses().vip().toString(), "node", from))
                .asException();
    }

    /** Only from whole to whole: with a pod or a server missing already, the drill would be the failure. */
    private void awaitWhole(StepContext context) throws ProblemException, InterruptedException {
        String missing = missing(context);
        for (Duration end = context.passed().plus(LONGEST); !missing.isEmpty(); missing = missing(context)) {
            if (context.passed().compareTo(end) > 0) {
                throw Problem.blocking(ProblemCode.DRILL_NOT_WHOLE, Map.of("found", missing))
                        .asException();
            }
            context.pause(Duration.ofSeconds(1));
        }
    }

    /**
     * Each server is asked itself: the cluster calls one Ready, and the pod on it, for most of a minute after its power
     * is gone.
     */
    private String missing(StepContext context) throws ProblemException, InterruptedException {
        Members members = Members.of(spec, spec.firstServer(), ports, context);
        Optional<RolloutStatus> pods =
                AnyServer.ask(spec, ports, context, api -> api.daemonSet(KubeVip.NAMESPACE, KubeVip.DAEMON_SET));
        boolean whole = members.up() == members.now().servers()
                && pods.filter(RolloutStatus::complete).isPresent()
                && holder(context).isPresent();
        return whole
                ? ""
                : members.up() + "/" + members.now().servers() + " voters, " + KubeVip.DAEMON_SET + " "
                        + pods.map(RolloutStatus::toString).orElse("absent");
    }

    private void end(String node, StepContext context) throws ProblemException, InterruptedException {
        List<LiveObject> pods = AnyServer.ask(
                spec,
                ports,
                context,
                api -> api.objects()
                        .list("v1", "Pod", KubeVip.NAMESPACE, "app.kubernetes.io/name=" + KubeVip.DAEMON_SET));
        for (LiveObject pod : pods) {
            if (pod.text("spec", "nodeName").filter(node::equals).isPresent()) {
                context.log("delete " + pod.ref());
                AnyServer.ask(spec, ports, context, api -> {
                    api.objects().delete(pod.ref());
                    return pod;
                });
            }
        }
    }

    /** Until it answers steadily, and long enough that a lease that nobody gave back has run out. */
    private void awaitAnswers(Outage outage, StepContext context) throws ProblemException, InterruptedException {
        Duration begun = context.passed();
        Duration lease = Duration.ofSeconds(
                        EtcdTiming.of(spec, context).kubeVip().leaseSeconds())
                .plus(LOOK);
        int inARow = 0;
        while (inARow < STEADY || context.passed().minus(begun).compareTo(lease) < 0) {
            inARow = outage.answers() ? inARow + 1 : 0;
            Duration passed = context.passed().minus(begun);
            context.progress((double) passed.toMillis() / LONGEST.toMillis(), inARow == 0 ? "silent" : "answers");
            if (passed.compareTo(LONGEST) > 0) {
                throw Problem.blocking(
                                ProblemCode.DRILL_VIP_SILENT,
                                Map.of(
                                        "vip",
                                        spec.addresses().vip().toString(),
                                        "seconds",
                                        String.valueOf(LONGEST.toSeconds())))
                        .asException();
            }
        }
    }

    private Optional<String> holder(StepContext context) throws ProblemException, InterruptedException {
        return AnyServer.ask(spec, ports, context, api -> api.leaseHolder(KubeVip.NAMESPACE, KubeVip.LEASE));
    }
}
