// SPDX-License-Identifier: Apache-2.0
package dev.hearth.recipe.controlplane;

import dev.hearth.domain.cluster.ClusterSpec;
import dev.hearth.domain.cluster.NodeSpec;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.domain.secret.Secret;
import dev.hearth.engine.plan.Change;
import dev.hearth.engine.plan.Edge;
import dev.hearth.engine.plan.Outputs;
import dev.hearth.engine.plan.Patience;
import dev.hearth.engine.plan.Presumption;
import dev.hearth.engine.plan.Probe;
import dev.hearth.engine.plan.Step;
import dev.hearth.engine.plan.StepContext;
import dev.hearth.engine.plan.StepInfo;
import dev.hearth.node.K3sCertificate;
import dev.hearth.node.K3sFlags;
import dev.hearth.node.K3sPaths;
import dev.hearth.node.NodeShell;
import dev.hearth.port.ClusterApi;
import dev.hearth.port.LiveObject;
import dev.hearth.recipe.script.Script;
import dev.hearth.recipe.script.Scripted;
import dev.hearth.recipe.shared.AnyServer;
import dev.hearth.recipe.shared.Keys;
import dev.hearth.recipe.shared.LostQuorum;
import dev.hearth.recipe.shared.NodeObjects;
import dev.hearth.recipe.shared.NodeStepInfo;
import dev.hearth.recipe.shared.Ports;
import dev.hearth.recipe.shared.ServerTokens;
import dev.hearth.recipe.shared.StepIds;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Reads the admin kubeconfig and the server token that k3s made on a server. The token opens etcd's bootstrap data: it
 * is read when it is needed, and kept in the recovery kit alone. Acting restarts k3s where its certificates have ended.
 */
final class CredentialsStep implements Step, Scripted {
    private final ClusterSpec spec;
    private final Ports ports;

    CredentialsStep(ClusterSpec spec, Ports ports) {
        this.spec = spec;
        this.ports = ports;
    }

    @Override
    public StepInfo info() {
        return NodeStepInfo.onCluster(
                StepIds.CREDENTIALS,
                "k3s",
                Patience.upTo(
                        Duration.ofMinutes(3),
                        Duration.ofSeconds(3),
                        "https://" + spec.firstServer().address() + ":6443/readyz"),
                List.of(Edge.hard(StepIds.START_SERVER, "server")));
    }

    /** The one that was kept at the end opens the same API: whoever signed it is the same. */
    @Override
    public List<Presumption> presumed() {
        try {
            Secret kept = ports.kubeconfigs().load(ports.kubeconfig());
            return authority(kept)
                    .map(signer -> Presumption.of(
                            Keys.KUBECONFIG, kept, read -> authority(read).equals(Optional.of(signer))))
                    .stream()
                    .toList();
        } catch (ProblemException e) {
            return List.of();
        }
    }

    private static Optional<String> authority(Secret kubeconfig) {
        return kubeconfig
                .revealText()
                .lines()
                .map(String::strip)
                .filter(line -> line.startsWith("certificate-authority-data:"))
                .findFirst();
    }

    @Override
    public Probe probe(StepContext context) throws ProblemException, InterruptedException {
        NodeSpec lead = context.require(Keys.STANDING).lead();
        NodeShell shell = ports.shell(lead);
        Optional<Secret> kubeconfig = shell.kubeconfig();
        Optional<Outputs> tokens = ServerTokens.of(shell);
        if (kubeconfig.isEmpty() || tokens.isEmpty()) {
            return Probe.needed((kubeconfig.isEmpty() ? K3sPaths.KUBECONFIG : K3sPaths.TOKEN) + " absent");
        }
        String version;
        try {
            version = AnyServer.ask(spec, ports, context, kubeconfig.get(), ClusterApi::version);
        } catch (ProblemException e) {
            Optional<Problem> ended = K3sCertificate.ended(
                    kubeconfig.get(), K3sPaths.KUBECONFIG + " (" + lead.name() + ")", context.now());
            if (ended.isEmpty()) {
                throw LostQuorum.behind(e, spec, ports, context);
            }
            return ended(ended.get());
        }
        Outputs outputs = tokens.get().with(Keys.KUBECONFIG, kubeconfig.get());
        if (spec.adopted()) {
            Optional<LiveObject> server = AnyServer.ask(
                    spec, ports, context, kubeconfig.get(), api -> api.objects().get(NodeObjects.node(lead)));
            outputs = outputs.with(
                    Keys.SETTINGS, server.flatMap(NodeObjects::flags).orElseGet(K3sFlags::none));
        }
        return new Probe.Satisfied(outputs, lead.name() + ", readyz " + version);
    }

    /**
     * Every part of a k3s whose certificates have ended refuses the others, and says nothing of why; it makes new ones
     * when it starts.
     */
    private Probe ended(Problem problem) {
        return spec.adopted()
                ? new Probe.Impossible(problem)
                : new Probe.Drifted(
                        "certificates ended " + problem.args().get("until"),
                        spec.servers().stream()
                                .map(server -> new Change(
                                        Change.Verb.RESTART, K3sPaths.SERVER_UNIT + ".service", server.name()))
                                .toList());
    }

    @Override
    public void script(Script script) {
        script.await("the API answers", "kubectl", "get", "--raw", "/readyz");
        script.note("it goes on to the servers that join, on standard input");
        script.line("server_token=$(k3s_token \"$first\")");
    }

    /**
     * k3s makes both, and we wait. Where nothing answers because certificates have ended, no quorum can be kept: all
     * begin anew at once, but for one that is off.
     */
    @Override
    public void act(StepContext context) throws ProblemException, InterruptedException {
        List<NodeSpec> servers =
                spec.servers().stream().filter(each -> !each.adopted()).toList();
        List<ProblemException> away = new ArrayList<>();
        for (NodeSpec server : servers) {
            try {
                renew(ports.shell(server), context);
            } catch (ProblemException e) {
                away.add(e);
            }
        }
        if (!away.isEmpty() && away.size() == servers.size()) {
            throw away.getFirst();
        }
    }

    private static void renew(NodeShell shell, StepContext context) throws ProblemException, InterruptedException {
        if (shell.k3sProcess(K3sPaths.SERVER_UNIT)
                .certified()
                .filter(until -> until.isBefore(context.now()))
                .isPresent()) {
            context.log("restart " + K3sPaths.SERVER_UNIT + " on "
                    + shell.host().access().host());
            shell.restart(K3sPaths.SERVER_UNIT);
        }
    }
}
