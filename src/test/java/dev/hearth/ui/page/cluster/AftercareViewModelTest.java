// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearth.domain.cluster.ClusterDraft;
import dev.hearth.domain.cluster.Concessions;
import dev.hearth.domain.cluster.LocalVolume;
import dev.hearth.domain.cluster.Snapshot;
import dev.hearth.domain.cluster.Snapshots;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.domain.secret.Secret;
import dev.hearth.domain.secret.SecretRef;
import dev.hearth.ui.Errand;
import dev.hearth.ui.Workbench.Prepared;
import dev.hearth.ui.page.run.Story;
import dev.hearth.ui.wizard.PageContext;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class AftercareViewModelTest {
    private final List<Prepared> started = new ArrayList<>();
    private Played played;
    private ClusterViewModel cluster;
    private AftercareViewModel model;

    private void cluster(int servers) {
        cluster(new Played(servers));
    }

    private void cluster(Played some) {
        played = some;
        cluster = played.page(0.5);
        model = new AftercareViewModel(played.context(), cluster);
        model.onStart(started::add);
        cluster.entered();
    }

    private boolean ready() {
        return model.readyProperty().getValue();
    }

    private List<ProblemCode> objections() {
        return model.objectionsProperty().getValue().stream().map(Problem::code).toList();
    }

    @Test
    void aNodeIsRemovedWhenItsNameIsTypedAndFewerFailuresAreAccepted() {
        cluster(3);
        model.ask(Errand.REMOVAL);
        assertFalse(ready());
        model.chosenProperty().set("node3");
        model.typedProperty().set("node3");
        assertFalse(ready(), "one of three may fail, none of two");
        assertEquals(
                List.of(1, 0),
                List.of(
                        model.shrinking().orElseThrow().before().tolerated(),
                        model.shrinking().orElseThrow().after().tolerated()));
        model.fewerProperty().set(true);
        model.typedProperty().set("node2");
        assertFalse(ready());
        model.typedProperty().set("node3");
        model.go();
        assertEquals(List.of("remove node3 " + new Concessions(true, false) + " Optional.empty"), played.done);
        assertEquals(
                List.of(Errand.REMOVAL), started.stream().map(Prepared::errand).toList());
        assertEquals(Optional.empty(), model.questionProperty().getValue());
    }

    @Test
    void aServerThatIsAwayLeavesWithoutATick() {
        cluster(3);
        played.finds(Map.of());
        played.says("True", "True", "Unknown");
        model.ask(Errand.REMOVAL);
        model.chosenProperty().set("node3");
        model.typedProperty().set("node3");
        assertTrue(ready());
        assertTrue(model.dead(), "what is said of one that comes back");
        model.chosenProperty().set("node2");
        assertFalse(model.dead());
        model.typedProperty().set("node2");
        assertFalse(ready());
    }

    @Test
    void whoIsAwayMayNotFailAgainWhoeverLeaves() {
        cluster(4);
        played.finds(Map.of());
        played.says("True", "True", "True", "Unknown");
        model.ask(Errand.REMOVAL);
        for (String leaving : List.of("node1", "node4")) {
            model.chosenProperty().set(leaving);
            AftercareViewModel.Shrinking quorum = model.shrinking().orElseThrow();
            assertEquals(0, model.spare(quorum.before(), ""));
            assertEquals(
                    leaving.equals("node4") ? 1 : 0,
                    model.spare(quorum.after(), leaving),
                    "a healthy one that leaves makes nothing stronger");
        }
    }

    @Test
    void theLossOfVolumesIsAcceptedForTheNodeThatHasThem() {
        cluster(4);
        played.volumes = List.of(new LocalVolume(
                "pvc-1", "apps/data", "5Gi", "/var/lib/rancher/k3s/storage/pvc-1", List.of("apps/db-0")));
        model.ask(Errand.REMOVAL);
        model.chosenProperty().set("node3");
        model.typedProperty().set("node3");
        assertEquals(
                Optional.of(played.volumes), model.volumesProperty().getValue().answer());
        assertFalse(ready(), "four bear no more than three, but the volumes are there alone");
        model.losingProperty().set(true);
        assertTrue(ready());
        model.chosenProperty().set("node2");
        model.typedProperty().set("node2");
        assertFalse(ready(), "it was said of node3");
        model.losingProperty().set(true);
        model.go();
        assertEquals(List.of("remove node2 " + new Concessions(false, true) + " Optional.empty"), played.done);
    }

    @Test
    void whereNobodyKnowsOfVolumesTheRemovalItselfAsksAgain() {
        cluster(4);
        played.noPlan = Optional.of(Problem.blocking(ProblemCode.API_UNREACHABLE, Map.of("address", "192.168.5.200")));
        model.ask(Errand.REMOVAL);
        model.chosenProperty().set("node3");
        model.typedProperty().set("node3");
        assertEquals(played.noPlan, model.volumesProperty().getValue().problem());
        played.noPlan = Optional.empty();
        model.go();
        assertEquals(List.of("remove node3 " + Concessions.NONE + " Optional.empty"), played.done);
    }

    @Test
    void theLastServerStays() {
        cluster(1);
        model.ask(Errand.REMOVAL);
        model.chosenProperty().set("node1");
        model.typedProperty().set("node1");
        model.fewerProperty().set(true);
        assertEquals(List.of(ProblemCode.LAST_SERVER), objections());
        assertFalse(ready());
        model.go();
        assertEquals(List.of(), played.done);
        model.ask(Errand.DRILL);
        assertEquals(List.of(ProblemCode.DRILL_ONE_SERVER), objections());
    }

    @Test
    void uninstallingWantsTheClustersName() {
        cluster(2);
        model.ask(Errand.UNINSTALL);
        model.typedProperty().set("homela");
        model.go();
        assertEquals(List.of(), played.done);
        model.typedProperty().set("homelab");
        model.go();
        assertEquals(List.of("uninstall"), played.done);
        model.ask(Errand.UNINSTALL);
        assertEquals("", model.typedProperty().get(), "what was typed once is not kept");
    }

    @Test
    void whatOpensAnOldCopyIsNotTakenForTheKitsOwnPassphrase() {
        cluster(2);
        played.secrets.put(SecretRef.recoveryPassphrase(), Secret.of("good"));
        model.ask(Errand.KIT_CHECK);
        model.kitProperty().set("/media/stick/old.age");
        model.passphraseProperty().set("of the old copy");
        model.go();
        model.ask(Errand.KIT_CHECK);
        model.kitProperty().set("/home/me/home.age");
        model.go();
        assertEquals(
                List.of(
                        "checkKit /media/stick/old.age " + SecretRef.checkPassphrase(),
                        "checkKit /home/me/home.age " + SecretRef.recoveryPassphrase()),
                played.done);
        assertEquals(
                Map.of(
                        SecretRef.recoveryPassphrase(),
                        Secret.of("good"),
                        SecretRef.checkPassphrase(),
                        Secret.of("of the old copy")),
                played.secrets.given());
    }

    @Test
    void thereIsSomethingToRepairWhenTheLookFoundIt() {
        cluster(2);
        played.finds(Map.of());
        model.ask(Errand.REPAIR);
        assertFalse(ready());
        model.cancel();
        cluster.look();
        played.finds(Map.of("node2/config", Played.drifted("node2/config", "node2")));
        model.ask(Errand.REPAIR);
        model.go();
        assertEquals(
                List.of(Errand.REPAIR), started.stream().map(Prepared::errand).toList());
    }

    @Test
    void anotherSealingKeyIsMadeWhenItIsAskedForThoughNothingHasDrifted() {
        cluster(2);
        model.ask(Errand.SEALING_KEY);
        assertEquals(List.of(ProblemCode.SEALING_KEY_UNPLANNED), objections());
        cluster(new Played(2, Played.PLATFORM));
        played.finds(Map.of());
        model.ask(Errand.SEALING_KEY);
        assertEquals(List.of(ProblemCode.KIT_PASSPHRASE_MISSING), objections());
        played.secrets.put(SecretRef.recoveryPassphrase(), Secret.of("good"));
        model.ask(Errand.SEALING_KEY);
        model.go();
        assertEquals(List.of("newSealingKey"), played.done);
        assertEquals(
                List.of(Errand.SEALING_KEY),
                started.stream().map(Prepared::errand).toList());
    }

    private static Snapshot snapshot(String name, int minutes) {
        return new Snapshot("node2", name, 6_381_600, Story.START.minus(Duration.ofMinutes(minutes)));
    }

    @Test
    void goingBackWantsASnapshotAndTheClustersName() {
        cluster(3);
        played.snapshots = new Snapshots(
                List.of(snapshot("hearth-20261122-115500-node2-1", 5), snapshot("etcd-snapshot-node2-2", 300)),
                Map.of());
        model.ask(Errand.SNAPSHOT);
        assertEquals(
                List.of("hearth-20261122-115500-node2-1", "etcd-snapshot-node2-2"),
                model.snapshotsProperty().getValue().answer().orElseThrow().all().stream()
                        .map(Snapshot::name)
                        .toList());
        model.chosenProperty().set("etcd-snapshot-node2-2");
        model.ask(Errand.RESTORE);
        assertEquals(Optional.of(snapshot("etcd-snapshot-node2-2", 300)), model.snapshot());
        model.typedProperty().set("homela");
        model.go();
        assertEquals(List.of(), played.done);
        model.typedProperty().set("homelab");
        model.go();
        assertEquals(List.of("restore etcd-snapshot-node2-2"), played.done);
        assertEquals(
                List.of(Errand.RESTORE), started.stream().map(Prepared::errand).toList());
        assertEquals(Optional.empty(), model.snapshot(), "what was chosen once is not kept");
    }

    @Test
    void aServerThatCannotBeLookedAtHidesNoSnapshotAndNoneIsTakenForAnother() {
        cluster(3);
        played.snapshots = new Snapshots(
                List.of(snapshot("by-hand-node2-3", 9)),
                Map.of("node3", Problem.blocking(ProblemCode.SSH_UNREACHABLE, Map.of("host", "192.168.5.13"))));
        model.ask(Errand.SNAPSHOT);
        assertEquals(
                1,
                model.snapshotsProperty()
                        .getValue()
                        .answer()
                        .orElseThrow()
                        .all()
                        .size());
        model.chosenProperty().set("by-hand-node2-3");
        model.cancel();
        model.ask(Errand.SNAPSHOT);
        assertEquals("", model.chosenProperty().get());
        model.go();
        assertEquals(List.of("takeSnapshot"), played.done);
    }

    @Test
    void nobodyLooksForSnapshotsWithoutThePassword() {
        cluster(2);
        played.finds(Map.of(
                "node1/connect",
                Played.fails(
                        "node1/connect",
                        Problem.blocking(
                                ProblemCode.SSH_PASSWORD_MISSING, Map.of("host", "192.168.5.11", "user", "hearth")))));
        played.snapshots = new Snapshots(List.of(snapshot("by-hand-node2-3", 9)), Map.of());
        model.ask(Errand.SNAPSHOT);
        assertEquals(List.of(ProblemCode.SSH_PASSWORD_MISSING), objections());
        assertEquals(Optional.empty(), model.snapshotsProperty().getValue().answer());
    }

    @Test
    void anUpgradeIsOfferedToANewerPatchAlone() {
        cluster(2);
        played.finds(Map.of());
        played.says("True", "True");
        assertEquals(Optional.empty(), offered());
        played.version = "v1.36.1+k3s1";
        played.says("True", "True");
        assertEquals(Optional.of(List.of("v1.36.1+k3s1")), offered());
        model.ask(Errand.UPGRADE);
        model.go();
        assertEquals(List.of("upgrade"), played.done);
        assertEquals(
                List.of(Errand.UPGRADE), started.stream().map(Prepared::errand).toList());
        for (String other : List.of("v1.35.9+k3s1", "v1.36.4+k3s1", "v1.36.2-rc1+k3s1")) {
            played.version = other;
            played.says("True", "True");
            assertEquals(Optional.empty(), offered(), other);
        }
    }

    @Test
    void anUpgradeIsOfferedToNewerComponentsToo() {
        Played newer = new Played(2);
        newer.brings("v99.0.0");
        cluster(newer);
        played.finds(Map.of());
        played.says("True", "True");
        assertEquals(
                Optional.of(Map.of("kube-vip", "v99.0.0")),
                model.patchProperty().getValue().map(Patch::components));
        assertEquals(Optional.of(List.of()), offered());
        played.version = "v1.35.9+k3s1";
        played.says("True", "True");
        assertEquals(Optional.of(List.of()), offered(), "k3s stays");
    }

    /** A password that was mended on a machine would not be told to it again (RemoteHosts.attended). */
    @Test
    void whileAQuestionIsOpenThePageDoesNotLookByItself() {
        cluster(2);
        played.finds(Map.of());
        model.ask(Errand.GROWTH);
        assertEquals(List.of(false, true), played.hosts.attended);
        played.timePasses(Duration.ofSeconds(30));
        assertEquals(1, played.looks.size());
        model.cancel();
        played.timePasses(Duration.ofSeconds(30));
        assertEquals(2, played.looks.size());
        assertEquals(List.of(false, true, false), played.hosts.attended);
    }

    private Optional<List<String>> offered() {
        return model.patchProperty().getValue().map(Patch::running);
    }

    @Test
    void withoutThePasswordItIsAskedForFirst() {
        cluster(2);
        played.finds(Map.of(
                "node1/connect",
                Played.fails(
                        "node1/connect",
                        Problem.blocking(
                                ProblemCode.SSH_PASSWORD_MISSING, Map.of("host", "192.168.5.11", "user", "hearth")))));
        model.ask(Errand.DRILL);
        assertEquals(List.of(ProblemCode.SSH_PASSWORD_MISSING), objections());
        assertFalse(ready());
        cluster(2);
        played.finds(Map.of(
                "node1/facts",
                Played.fails(
                        "node1/facts",
                        Problem.blocking(
                                ProblemCode.SUDO_PASSWORD_WRONG, Map.of("host", "192.168.5.11", "user", "hearth")))));
        model.ask(Errand.DRILL);
        assertEquals(List.of(), objections(), "the right one may be lost");
    }

    @Test
    void whyItCouldNotBePreparedIsSaidAndNothingTypedIsLost() {
        cluster(2);
        played.finds(Map.of("node2/config", Played.drifted("node2/config", "node2")));
        model.ask(Errand.REPAIR);
        played.noPlan =
                Optional.of(Problem.blocking(ProblemCode.MIRROR_UNREACHABLE, Map.of("mirror", "http://mirror")));
        model.go();
        assertEquals(List.of(ProblemCode.MIRROR_UNREACHABLE), objections());
        assertEquals(
                Optional.of(Errand.REPAIR),
                model.questionProperty().getValue().map(AftercareViewModel.Question::errand));
        assertEquals(List.of(), started);
        played.noPlan = Optional.empty();
        model.go();
        assertEquals(
                List.of(Errand.REPAIR),
                started.stream().map(Prepared::errand).toList(),
                "it may have been mended meanwhile");
    }

    @Test
    void aQuestionEndsWithItsPageAndWithItsPlan() {
        cluster(2);
        List<String> over = new ArrayList<>();
        List<Runnable> leaving = List.of(
                cluster::left, () -> played.draft.open(ClusterDraft.empty().withName("lab")));
        for (Runnable leaves : leaving) {
            model.ask(Errand.UNINSTALL);
            model.whenOver(() -> over.add("over"));
            model.typedProperty().set("homelab");
            leaves.run();
            assertEquals(Optional.empty(), model.questionProperty().getValue());
            model.go();
        }
        assertEquals(List.of(), played.done);
        assertEquals(List.of("over", "over"), over);
    }

    @Test
    void whatIsPreparedForAQuestionThatIsOverIsNotBegun() {
        cluster(3);
        List<Runnable> background = new ArrayList<>();
        PageContext slow = new PageContext(
                played.context().bench(),
                played.draft,
                played.context().texts(),
                Runnable::run,
                background::add,
                played.context().clock());
        model = new AftercareViewModel(slow, cluster);
        model.onStart(started::add);
        model.answer(Errand.REMOVAL, "node2", "node2", true);
        model.cancel();
        model.answer(Errand.REMOVAL, "node3", "node3", true);
        Runnable last = background.removeLast();
        background.forEach(Runnable::run);
        assertEquals(List.of(), started);
        last.run();
        assertEquals(List.of("remove node3 " + new Concessions(true, false) + " Optional.empty"), played.done);
        assertEquals(1, started.size());
    }
}
