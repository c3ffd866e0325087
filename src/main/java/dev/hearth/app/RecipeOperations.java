// SPDX-License-Identifier: Apache-2.0
package dev.hearth.app;

import dev.hearth.domain.cluster.Adoption;
import dev.hearth.domain.cluster.ClusterDraft;
import dev.hearth.domain.cluster.ClusterDrafts;
import dev.hearth.domain.cluster.ClusterSpec;
import dev.hearth.domain.cluster.Concessions;
import dev.hearth.domain.cluster.Health;
import dev.hearth.domain.cluster.LocalVolume;
import dev.hearth.domain.cluster.NodeSpec;
import dev.hearth.domain.cluster.Objections;
import dev.hearth.domain.cluster.Snapshot;
import dev.hearth.domain.cluster.Snapshots;
import dev.hearth.domain.cluster.Sources;
import dev.hearth.domain.platform.MoreCopies;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.domain.release.Download;
import dev.hearth.domain.release.Releases;
import dev.hearth.domain.secret.SecretRef;
import dev.hearth.engine.plan.Plan;
import dev.hearth.port.Preflight;
import dev.hearth.port.Supplies;
import dev.hearth.recipe.adopt.AdoptionLook;
import dev.hearth.recipe.adopt.KubeconfigDoors;
import dev.hearth.recipe.argocd.ThirdCopies;
import dev.hearth.recipe.drill.DrillRecipe;
import dev.hearth.recipe.health.AuthorityLook;
import dev.hearth.recipe.health.HealthLook;
import dev.hearth.recipe.health.NewcomerLook;
import dev.hearth.recipe.health.SameCluster;
import dev.hearth.recipe.recovery.RecoverySteps;
import dev.hearth.recipe.removal.Removal;
import dev.hearth.recipe.removal.RemovalRecipe;
import dev.hearth.recipe.shared.Outside;
import dev.hearth.recipe.snapshots.SnapshotRecipe;
import dev.hearth.recipe.supplies.SuppliesLook;
import dev.hearth.ui.Errand;
import dev.hearth.ui.Operations;
import dev.hearth.ui.Workbench;
import java.nio.file.Path;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/** The recipes for a cluster that stands, on a workbench, real or played. */
record RecipeOperations(Recipes recipes) implements Operations {
    private static final DateTimeFormatter SECOND =
            DateTimeFormatter.ofPattern("yyyyMMdd-HHmmss", Locale.ROOT).withZone(ZoneOffset.UTC);

    @Override
    public Workbench.Prepared remove(
            ClusterSpec spec, NodeSpec leaving, Concessions concessions, Optional<Path> planFile)
            throws ProblemException, InterruptedException {
        SameCluster.require(spec, recipes.ports(spec));
        Removal removal = new Removal(leaving, concessions, new PlanPaper(recipes.bench(), planFile, spec.name()));
        return prepared(spec, Errand.REMOVAL, RemovalRecipe.remove(spec, removal, recipes.ports(spec)));
    }

    @Override
    public List<LocalVolume> volumes(ClusterSpec spec, NodeSpec leaving) throws ProblemException, InterruptedException {
        return RemovalRecipe.volumes(
                spec, leaving, recipes.ports(spec), recipes.bench().clock().instant());
    }

    @Override
    public Workbench.Prepared uninstall(ClusterSpec spec) throws ProblemException, InterruptedException {
        SameCluster.require(spec, recipes.ports(spec));
        untouched(spec);
        return prepared(
                spec,
                Errand.UNINSTALL,
                RemovalRecipe.uninstall(spec, new DesktopTraces(recipes.bench(), spec.name()), recipes.ports(spec)));
    }

    @Override
    public Workbench.Prepared drill(ClusterSpec spec) throws ProblemException, InterruptedException {
        SameCluster.require(spec, recipes.ports(spec));
        return prepared(spec, Errand.DRILL, DrillRecipe.plan(spec, recipes.ports(spec)));
    }

    @Override
    public Workbench.Prepared checkKit(ClusterSpec spec, Path kit, SecretRef passphrase)
            throws ProblemException, InterruptedException {
        return prepared(
                spec,
                Errand.KIT_CHECK,
                RecoverySteps.check(spec, kit, passphrase, recipes.ports(spec), recipes.safe(spec)));
    }

    @Override
    public Workbench.Prepared repair(ClusterSpec spec) throws ProblemException, InterruptedException {
        SameCluster.require(spec, recipes.ports(spec));
        return recipes.repair(spec, recipes.outside(spec));
    }

    @Override
    public Workbench.Prepared newSealingKey(ClusterSpec spec) throws ProblemException, InterruptedException {
        Optional<Problem> objection = Objections.sealingKey(spec);
        if (objection.isPresent()) {
            throw objection.get().asException();
        }
        SameCluster.require(spec, recipes.ports(spec));
        Outside outside = recipes.outside(spec);
        return recipes.repair(
                        spec,
                        new Outside(
                                outside.rehearsals(),
                                outside.git(),
                                outside.safe().withNewKey()))
                .as(Errand.SEALING_KEY);
    }

    @Override
    public String script(ClusterSpec spec) throws ProblemException, InterruptedException {
        return recipes.script(spec);
    }

    @Override
    public Supplies supplies(ClusterSpec spec, Releases releases, List<Download> files)
            throws ProblemException, InterruptedException {
        return SuppliesLook.of(spec, releases, files, recipes.ports(spec));
    }

    @Override
    public Snapshots snapshots(ClusterSpec spec) throws ProblemException, InterruptedException {
        return SnapshotRecipe.list(spec, recipes.ports(spec));
    }

    @Override
    public Workbench.Prepared takeSnapshot(ClusterSpec spec) throws ProblemException, InterruptedException {
        SameCluster.require(spec, recipes.ports(spec));
        String name = Snapshot.OURS + SECOND.format(recipes.bench().clock().instant());
        return prepared(spec, Errand.SNAPSHOT, SnapshotRecipe.take(spec, name, recipes.ports(spec)));
    }

    @Override
    public Workbench.Prepared restore(ClusterSpec spec, String snapshot) throws ProblemException, InterruptedException {
        SameCluster.require(spec, recipes.ports(spec));
        untouched(spec);
        return prepared(spec, Errand.RESTORE, SnapshotRecipe.restore(spec, snapshot, recipes.ports(spec)));
    }

    @Override
    public Set<String> running(ClusterSpec spec) throws InterruptedException {
        return recipes.running(spec);
    }

    @Override
    public Workbench.Prepared upgrade(ClusterSpec spec) throws ProblemException, InterruptedException {
        SameCluster.require(spec, recipes.ports(spec));
        untouched(spec);
        return recipes.upgrade(spec);
    }

    @Override
    public Adoption adopt(ClusterDraft start) throws ProblemException, InterruptedException {
        Releases releases = recipes.bench().artifacts(start.name().strip()).releases(Sources.upstream());
        return AdoptionLook.of(
                start,
                ClusterDrafts.door(start),
                releases.k3s(),
                recipes.bench().hosts(),
                recipes.apis());
    }

    @Override
    public List<ClusterDraft.Node> servers(Path kubeconfig) throws ProblemException, InterruptedException {
        return new KubeconfigDoors(recipes.apis(), recipes.bench().network())
                .in(kubeconfig.toString(), recipes.bench().kubeconfigs().load(kubeconfig));
    }

    @Override
    public List<MoreCopies> copies(ClusterSpec spec) throws ProblemException, InterruptedException {
        Set<String> declined = declined(spec).all();
        return ThirdCopies.look(spec, recipes.outside(spec)).stream()
                .filter(copies -> !declined.contains(copies.what().id()))
                .toList();
    }

    @Override
    public Optional<String> pushCopies(ClusterSpec spec, MoreCopies.What what)
            throws ProblemException, InterruptedException {
        return ThirdCopies.push(spec, what, recipes.outside(spec));
    }

    @Override
    public void declineCopies(ClusterSpec spec, MoreCopies.What what) throws ProblemException {
        declined(spec).add(what.id());
    }

    private Declined declined(ClusterSpec spec) throws ProblemException {
        return new Declined(recipes.bench().clusters().folder(spec.name()).resolve("declined"));
    }

    @Override
    public Health health(ClusterSpec spec) throws ProblemException, InterruptedException {
        return HealthLook.of(spec, recipes.ports(spec), recipes.bench().clock().instant());
    }

    @Override
    public String authority(ClusterSpec spec) throws ProblemException, InterruptedException {
        return AuthorityLook.of(
                spec, recipes.ports(spec), recipes.bench().clock().instant());
    }

    @Override
    public Health works(ClusterSpec spec) throws ProblemException, InterruptedException {
        return HealthLook.alone(
                spec, recipes.ports(spec), recipes.bench().clock().instant());
    }

    @Override
    public List<Preflight.Finding> newcomer(ClusterSpec grown, NodeSpec node)
            throws ProblemException, InterruptedException {
        return NewcomerLook.of(
                grown,
                node,
                recipes.releases(grown).k3s(),
                recipes.ports(grown),
                recipes.bench().clock().instant());
    }

    @Override
    public Workbench.Prepared grow(ClusterSpec grown) throws ProblemException, InterruptedException {
        Outside outside = recipes.outside(grown);
        Outside asked = grown.platform() == null
                ? outside
                : new Outside(
                        outside.rehearsals(),
                        ShutRemotes.asked(
                                outside.git(),
                                grown.platform().git(),
                                outside.safe().folder()),
                        outside.safe());
        return recipes.prepared(grown, asked).as(Errand.GROWTH);
    }

    /** @throws ProblemException ADOPTED_NODE_STAYS */
    private static void untouched(ClusterSpec spec) throws ProblemException {
        Optional<Problem> stays = Objections.wholeCluster(spec);
        if (stays.isPresent()) {
            throw stays.get().asException();
        }
    }

    private Workbench.Prepared prepared(ClusterSpec spec, Errand errand, Plan plan)
            throws ProblemException, InterruptedException {
        return new Workbench.Prepared(
                        spec, recipes.bench().artifacts(spec.name()).releases(Sources.upstream()), plan)
                .as(errand);
    }
}
