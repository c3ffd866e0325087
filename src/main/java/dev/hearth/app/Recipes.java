// SPDX-License-Identifier: Apache-2.0
package dev.hearth.app;

import dev.hearth.domain.cluster.ClusterDraft;
import dev.hearth.domain.cluster.ClusterSpec;
import dev.hearth.domain.cluster.NodeSpec;
import dev.hearth.domain.net.Ipv4;
import dev.hearth.domain.platform.GitTarget;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.domain.release.Releases;
import dev.hearth.domain.release.Upgrade;
import dev.hearth.domain.secret.Secret;
import dev.hearth.engine.plan.Plan;
import dev.hearth.manifest.ArgoCd;
import dev.hearth.port.ClusterApis;
import dev.hearth.port.ClusterStore;
import dev.hearth.port.KnownSums;
import dev.hearth.port.Network;
import dev.hearth.port.NodeStatus;
import dev.hearth.port.RemoteHosts;
import dev.hearth.recipe.BootstrapRecipe;
import dev.hearth.recipe.health.OwnKubeconfig;
import dev.hearth.recipe.script.Head;
import dev.hearth.recipe.script.Words;
import dev.hearth.recipe.shared.Outside;
import dev.hearth.recipe.shared.Ports;
import dev.hearth.recipe.shared.Safe;
import dev.hearth.recipe.shared.ServerTokens;
import dev.hearth.recipe.upgrade.UpgradeRecipe;
import dev.hearth.sealing.SealingKey;
import dev.hearth.text.HearthRelease;
import dev.hearth.text.StepText;
import dev.hearth.text.Texts;
import dev.hearth.ui.Errand;
import dev.hearth.ui.Workbench;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The recipe on a workbench, real or played: the steps get the ports that the bench shows. */
record Recipes(Workbench bench, RemoteHosts hosts, ClusterApis apis, KnownSums known) {
    private static final int API = 6443;
    private static final Duration KNOCK = Duration.ofSeconds(1);

    Workbench.Prepared prepared(ClusterSpec spec) throws ProblemException, InterruptedException {
        return prepared(spec, outside(spec));
    }

    Workbench.Prepared prepared(ClusterSpec spec, Outside outside) throws ProblemException, InterruptedException {
        Releases releases = beginning(spec);
        return prepared(spec, releases, BootstrapRecipe.plan(spec, releases, ports(spec), outside), Errand.BUILD);
    }

    Workbench.Prepared repair(ClusterSpec spec, Outside outside) throws ProblemException, InterruptedException {
        Releases releases = releases(spec);
        return prepared(spec, releases, BootstrapRecipe.repair(spec, releases, ports(spec), outside), Errand.REPAIR);
    }

    Workbench.Prepared upgrade(ClusterSpec spec) throws ProblemException, InterruptedException {
        Releases releases = releases(spec);
        Workbench.Prepared nothing = prepared(spec, releases, Plan.of(List.of(), true), Errand.UPGRADE);
        Upgrade upgrade = nothing.upgrade();
        return nothing.with(UpgradeRecipe.plan(
                spec, upgrade.k3s(running(spec)), !upgrade.components().isEmpty(), ports(spec)));
    }

    /** The versions of k3s in the cluster, each once; empty when it does not say. */
    Set<String> running(ClusterSpec spec) throws InterruptedException {
        try {
            return apis
                    .open(
                            spec.addresses().vip().toString(),
                            OwnKubeconfig.of(spec, ports(spec), bench.clock().instant()))
                    .nodes()
                    .stream()
                    .map(NodeStatus::kubeletVersion)
                    .collect(Collectors.toSet());
        } catch (ProblemException e) {
            return Set.of();
        }
    }

    private Workbench.Prepared prepared(ClusterSpec spec, Releases releases, Plan plan, Errand errand)
            throws ProblemException, InterruptedException {
        return new Workbench.Prepared(
                spec, releases, bench.artifacts(spec.name()).newest(spec.sources(), releases), plan, errand);
    }

    /**
     * As {@link #releases}, but what is built where no server has the cluster any more begins with what this Hearth
     * brings.
     */
    private Releases beginning(ClusterSpec spec) throws ProblemException, InterruptedException {
        Releases own = releases(spec);
        Releases newest = bench.artifacts(spec.name()).newest(spec.sources(), own);
        return newest.equals(own) || answers(spec) || !gone(spec) ? own : newest;
    }

    /** A server that cannot be asked may have it. */
    private boolean gone(ClusterSpec spec) throws InterruptedException {
        try {
            Ports ports = ports(spec);
            for (NodeSpec server : spec.servers()) {
                if (ServerTokens.of(ports.shell(server)).isPresent()) {
                    return false;
                }
            }
            return true;
        } catch (ProblemException e) {
            return false;
        }
    }

    Releases releases(ClusterSpec spec) throws ProblemException, InterruptedException {
        return bench.artifacts(spec.name()).releases(spec.sources());
    }

    /** In English, whoever exports it: it is passed on, and what it calls by name is English. */
    String script(ClusterSpec spec) throws ProblemException, InterruptedException {
        Releases releases = beginning(spec);
        StepText text = new StepText(Texts.in(Locale.ENGLISH));
        Words words = new Words() {
            @Override
            public String step(String id) {
                return text.step(id);
            }

            @Override
            public String why(String why) {
                return text.why(why);
            }
        };
        String head = Head.of(
                spec,
                releases,
                HearthRelease.version(),
                LocalDate.ofInstant(bench.clock().instant(), ZoneId.systemDefault()));
        return BootstrapRecipe.script(spec, releases, ports(spec), outside(spec), head, words);
    }

    /** As {@link #deployKey(GitTarget.Ssh, ClusterSpec)}, of the cluster whose plan is kept in that folder. */
    Optional<Secret> deployKey(GitTarget.Ssh target, Path folder) throws ProblemException, InterruptedException {
        for (ClusterStore.Saved saved : bench.clusters().list()) {
            if (bench.clusters().folder(saved.name()).equals(folder)) {
                ClusterDraft draft = bench.clusters().load(saved.name());
                // The machines alone: what stands on the cluster may be about to change.
                ClusterSpec spec = bench.check(
                                draft.withPlatform(draft.platform().withScope("control-plane")))
                        .spec();
                return spec == null ? Optional.empty() : deployKey(target, spec);
            }
        }
        return Optional.empty();
    }

    /**
     * The key that the computer which built the cluster has made: Argo CD reads the repository with it, and so the
     * cluster has it.
     *
     * @throws ProblemException when k3s runs, and Hearth cannot ask it
     */
    Optional<Secret> deployKey(GitTarget.Ssh target, ClusterSpec spec) throws ProblemException, InterruptedException {
        if (!answers(spec)) {
            return Optional.empty();
        }
        Secret kubeconfig;
        try {
            kubeconfig = OwnKubeconfig.of(spec, ports(spec), bench.clock().instant());
        } catch (ProblemException e) {
            if (e.problem().code() == ProblemCode.KUBECONFIG_UNREADABLE) {
                return Optional.empty();
            }
            throw e;
        }
        return apis.open(spec.addresses().vip().toString(), kubeconfig)
                .objects()
                .get(ArgoCd.repository(target.url(), Map.of()).secret())
                .flatMap(found -> found.text("data", "sshPrivateKey"))
                .map(text -> Secret.of(Base64.getMimeDecoder().decode(text)));
    }

    /** Whether k3s runs anywhere: a new cluster's machines say no at once, and nobody is asked for what opens them. */
    private boolean answers(ClusterSpec spec) throws InterruptedException {
        for (Ipv4 address : Stream.concat(
                        Stream.of(spec.addresses().vip()),
                        spec.servers().stream().map(NodeSpec::address))
                .toList()) {
            if (bench.network().tcp(address, API, KNOCK).state() == Network.Reach.State.OPEN) {
                return true;
            }
        }
        return false;
    }

    Outside outside(ClusterSpec spec) throws ProblemException {
        return new Outside(bench.rehearsals(), bench.git(spec), safe(spec));
    }

    Ports ports(ClusterSpec spec) throws ProblemException {
        return new Ports(
                hosts,
                apis,
                bench.artifacts(spec.name()),
                bench.network(),
                bench.kubeconfigs(),
                bench.kubeconfig(spec.name()));
    }

    Safe safe(ClusterSpec spec) throws ProblemException {
        return new Safe(
                bench.kits(),
                bench.secrets(),
                bench.clusters().folder(spec.name()),
                known,
                bench.practice() ? SealingKey.PLAYED_BITS : SealingKey.BITS);
    }
}
