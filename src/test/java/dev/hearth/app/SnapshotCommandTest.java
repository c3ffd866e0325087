// SPDX-License-Identifier: Apache-2.0
package dev.hearth.app;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearth.app.cli.ExitCodes;
import dev.hearth.domain.cluster.ClusterSpec;
import dev.hearth.domain.cluster.Snapshot;
import dev.hearth.domain.cluster.SshAccess;
import dev.hearth.engine.exec.Engine;
import dev.hearth.engine.exec.MemoryJournal;
import dev.hearth.engine.exec.RunHandle;
import dev.hearth.engine.run.Entry;
import dev.hearth.engine.run.Event;
import dev.hearth.engine.run.Limits;
import dev.hearth.node.K3sPaths;
import dev.hearth.node.NodeShell;
import dev.hearth.port.NodeStatus;
import dev.hearth.port.ObjectRef;
import dev.hearth.ui.Workbench;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code hearth snapshot}, as a person types it. */
@Timeout(180)
class SnapshotCommandTest extends TypedCommands {
    private static final ObjectRef DAEMON_SET = new ObjectRef("apps/v1", "DaemonSet", "kube-system", "kube-vip-ds");

    @Test
    void aSnapshotIsTakenAndListed() throws Exception {
        build(3, "control-plane");
        assertEquals(ExitCodes.OK, run("snapshot", "list", plan), this::all);
        assertTrue(out.toString().contains("No snapshot"), this::all);
        assertEquals(ExitCodes.OK, run("snapshot", "take", plan), this::all);
        assertEquals(ExitCodes.OK, run("snapshot", "list", plan), this::all);
        assertTrue(
                out.toString()
                        .lines()
                        .anyMatch(line -> line.matches("hearth-\\d{8}-\\d{6}-node1-\\d+ +node1 +6\\.4 MB .* Hearth")),
                this::all);
        bench.homelab().power("node3", false);
        assertEquals(ExitCodes.FAILED, run("snapshot", "list", plan, "--json"), this::all);
        assertTrue(
                out.toString().matches("(?s)\\{\"at\":\"[^\"]+\",\"event\":\"snapshot\",\"node\":\"node1\".*")
                        && err.toString().contains("192.168.5.13"),
                this::all);
    }

    @Test
    void theClusterGoesBackAndIsWhole() throws Exception {
        build(3, "control-plane");
        String name = taken();
        drill();
        assertTrue(marked());
        assertEquals(ExitCodes.FINDINGS, run("snapshot", "restore", plan, name), this::all);
        assertEquals(
                ExitCodes.FINDINGS,
                run("snapshot", "restore", plan, "none-of-that-name", "--confirm", "practice"),
                this::all);
        assertTrue(err.toString().contains(name), "those that there are");
        assertEquals(ExitCodes.CHANGES, run("snapshot", "restore", plan, name, "--dry-run"), this::all);
        assertTrue(marked(), "nothing was changed");

        assertEquals(ExitCodes.OK, run("snapshot", "restore", plan, name, "--confirm", "practice"), this::all);
        whole();
        drill();
        assertEquals(ExitCodes.OK, run("snapshot", "restore", plan, name, "--confirm", "practice"), this::all);
        whole();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "node2/stop",
                "cluster/reset",
                "node2/clear",
                "cluster/restored-server",
                "node2/rejoin",
                "node3/rejoin",
                "cluster/forget-restore"
            })
    void cutShortAnywhereTheSameCommandGoesOnAndNothingElseStartsAServer(String step) throws Exception {
        build(3, "control-plane");
        String name = taken();
        drill();
        cutShort(step, name);
        boolean begun = !step.endsWith("stop") && !step.equals("cluster/reset");
        if (begun) {
            assertFalse(run("apply", plan) == ExitCodes.OK, this::all);
            assertTrue(err.toString().contains("A restore was begun and has not ended"), this::all);
        }
        assertEquals(ExitCodes.OK, run("snapshot", "restore", plan, name, "--confirm", "practice"), this::all);
        whole();
    }

    /** All three are stopped then, and any one alone waits for the others for ever. */
    @ParameterizedTest
    @ValueSource(strings = {"cluster/reset", "node1/clear"})
    void givenUpForAnotherSnapshotThatIsGivenUpTooTheFirstIsGoneBackToFromItsBeginning(String step) throws Exception {
        build(3, "control-plane");
        String name = taken();
        String other = takenOnNode2();
        drill();
        cutShort("cluster/forget-restore", name);
        cutShort(step, other);
        assertEquals(ExitCodes.OK, run("snapshot", "restore", plan, name, "--confirm", "practice"), this::all);
        whole();
    }

    /**
     * The source has no mark any more, and the others have: the advice to go back once more would begin a second
     * cluster.
     */
    @Test
    void cutShortWhileItTakesItsMarksAwayItHasEnded() throws Exception {
        build(3, "control-plane");
        String name = taken();
        cutShortAmongMarks(name);
        drill();
        assertEquals(ExitCodes.OK, run("apply", plan), this::all);
        assertTrue(marked(), "nothing went back again");
        assertEquals(ExitCodes.OK, run("apply", plan), this::all);
        assertTrue(out.toString().contains("Ready: 0 changes"), this::all);

        cutShortAmongMarks(name);
        drill();
        assertEquals(ExitCodes.OK, run("snapshot", "restore", plan, name, "--confirm", "practice"), this::all);
        whole();
    }

    private void cutShortAmongMarks(String name) throws Exception {
        var recipes = new Recipes(
                bench,
                new CutHosts(bench.hosts(), "forget-restore"),
                bench.homelab().apis(),
                dev.hearth.port.KnownSums.inMemory());
        assertEquals(
                Event.Outcome.FAILED,
                start(new RecipeOperations(recipes).restore(spec(), name), entry -> {})
                        .await());
        assertTrue(shell(0).read(K3sPaths.RESTORE).isEmpty()
                && shell(1).read(K3sPaths.RESTORE).isPresent()
                && shell(2).read(K3sPaths.RESTORE).isPresent());
    }

    @Test
    void aServerThatLosesItsPowerWhileItIsResetIsNotStartedAndAnotherSnapshotMayBeChosen() throws Exception {
        build(3, "control-plane");
        String name = taken();
        String other = another(name);
        drill();
        RunHandle run = resetting(name);
        bench.homelab().power("node1", false);
        run.cancel(Event.Cancel.NOW);
        run.await();
        bench.homelab().power("node1", true);
        until("192.168.5.11");
        for (String command : List.of("apply", "repair")) {
            assertFalse(run(command, plan) == ExitCodes.OK, this::all);
            assertTrue(err.toString().contains("A restore was begun and has not ended"), this::all);
        }
        assertEquals(ExitCodes.OK, run("snapshot", "restore", plan, other, "--confirm", "practice"), this::all);
        whole();
    }

    /** k3s is still at the first one then. */
    @Test
    void anotherSnapshotMayBeChosenWhileTheServerIsReset() throws Exception {
        build(3, "control-plane");
        String name = taken();
        String other = another(name);
        drill();
        RunHandle run = resetting(name);
        run.cancel(Event.Cancel.NOW);
        run.await();
        assertEquals(ExitCodes.OK, run("snapshot", "restore", plan, other, "--confirm", "practice"), this::all);
        whole();
    }

    @Test
    void aRestoreThatWasGivenUpBeforeAnyDataWentIsUndoneByApply() throws Exception {
        build(3, "control-plane");
        String name = taken();
        drill();
        shell(1).done(dev.hearth.node.SnapshotCommands.stop(K3sPaths.SERVER_UNIT));
        shell(2).done(dev.hearth.node.SnapshotCommands.stop(K3sPaths.SERVER_UNIT));
        cutShort("node1/stop", name);
        assertEquals(ExitCodes.OK, run("apply", plan), this::all);
        assertTrue(marked(), "the cluster has what it had");
        assertTrue(shell(1).unit(K3sPaths.SERVER_UNIT).enabled());
        assertEquals(ExitCodes.OK, run("apply", plan), this::all);
        assertTrue(out.toString().contains("Ready: 0 changes"), this::all);
    }

    @Test
    void aServerThatHasLeftSinceTheSnapshotIsTakenOutOfTheRestoredCluster() throws Exception {
        build(3, "control-plane");
        String name = taken();
        assertEquals(
                ExitCodes.OK, run("remove-node", plan, "node3", "--confirm", "node3", "--accept-quorum"), this::all);
        assertEquals(ExitCodes.OK, run("snapshot", "restore", plan, name, "--confirm", "practice"), this::all);
        assertTrue(out.toString().contains("Remove Node node3 (cluster)"), this::all);
        assertEquals(List.of("node1", "node2"), members());
        assertFalse(secret("node3.node-password.k3s"), "the next machine of that name would be refused");
        assertEquals(ExitCodes.OK, run("apply", plan), this::all);
    }

    @Test
    void aServerWithAnewDiskHoldsNothingUpAndARepairBringsItIn() throws Exception {
        build(3, "control-plane");
        String name = taken();
        drill();
        renew("node2", "192.168.5.12");
        assertEquals(ExitCodes.OK, run("snapshot", "restore", plan, name, "--confirm", "practice"), this::all);
        assertEquals(ExitCodes.OK, run("repair", plan), this::all);
        assertTrue(out.toString().contains("Repaired: node2/replace"), this::all);
        whole();
    }

    @Test
    void aSnapshotThatWentWithItsDiskStopsNobody() throws Exception {
        build(3, "control-plane");
        String name = taken();
        renew("node1", "192.168.5.11");
        assertEquals(
                ExitCodes.FINDINGS,
                run("snapshot", "restore", plan, name, "--confirm", "practice", "--json"),
                this::all);
        assertTrue(all().contains("snapshot-not-found"), this::all);
        assertTrue(shell(1).unit(K3sPaths.SERVER_UNIT).running()
                && shell(2).unit(K3sPaths.SERVER_UNIT).running());
    }

    @Test
    void oneOfTwoServersThatIsGoneForGoodIsStruckFromThePlanAndTheOtherGoesBack() throws Exception {
        build(2, "control-plane");
        String name = taken();
        bench.homelab().power("node2", false);
        bench.homelab().clock().sleep(java.time.Duration.ofSeconds(60));
        assertEquals(
                ExitCodes.FINDINGS,
                run("snapshot", "restore", plan, name, "--confirm", "practice", "--json"),
                this::all);
        assertTrue(all().contains("snapshot-servers-away"), this::all);
        assertTrue(shell(0).unit(K3sPaths.SERVER_UNIT).started(), "nothing was stopped");
        var draft = bench.planFiles().read(Path.of(plan)).draft();
        bench.planFiles().write(draft.withNodes(draft.nodes().subList(0, 1)), Path.of(plan));
        assertEquals(ExitCodes.OK, run("snapshot", "restore", plan, name, "--confirm", "practice"), this::all);
        assertEquals(List.of("node1"), members());
    }

    /** Another computer added it, or somebody struck it from the plan. */
    @Test
    void aServerThatThePlanHasNotIsNamedBeforeAnyIsStopped() throws Exception {
        build(3, "control-plane");
        String name = taken();
        var draft = bench.planFiles().read(Path.of(plan)).draft();
        bench.planFiles().write(draft.withNodes(draft.nodes().subList(0, 1)), Path.of(plan));
        refusedForOthers(name);
        shell(0).done(dev.hearth.node.SnapshotCommands.stop(K3sPaths.SERVER_UNIT));
        refusedForOthers(name);
        assertEquals(List.of("node1", "node2", "node3"), members());
    }

    private void refusedForOthers(String name) {
        assertEquals(ExitCodes.FINDINGS, run("snapshot", "restore", plan, name, "--confirm", "practice"), this::all);
        assertTrue(
                err.toString().contains("In the cluster: node2 192.168.5.12, node3 192.168.5.13. In the plan: node1."),
                this::all);
    }

    @Test
    void whatAServerHasNowIsOfferedWhereQuorumIsLostForGoodAndNothingOfItIsLost() throws Exception {
        build(2, "control-plane");
        drill();
        assertEquals(ExitCodes.OK, run("snapshot", "list", plan), this::all);
        assertTrue(out.toString().contains("No snapshot"), this::all);
        bench.homelab().power("node2", false);
        bench.homelab().clock().sleep(java.time.Duration.ofSeconds(60));
        var draft = bench.planFiles().read(Path.of(plan)).draft();
        bench.planFiles().write(draft.withNodes(draft.nodes().subList(0, 1)), Path.of(plan));
        assertEquals(ExitCodes.OK, run("snapshot", "list", plan), this::all);
        assertTrue(
                out.toString().lines().anyMatch(line -> line.matches("now@node1 +node1 .* what it has now")),
                this::all);
        cutShort("cluster/restored-server", "now@node1");
        cutShort("cluster/forget-restore", "now@node1");
        assertEquals(ExitCodes.OK, run("snapshot", "list", plan), this::all);
        assertTrue(out.toString().contains("now@node1"), "to go on with, though the cluster answers");
        assertEquals(ExitCodes.OK, run("snapshot", "restore", plan, "now@node1", "--confirm", "practice"), this::all);
        assertEquals(List.of("node1"), members());
        assertTrue(marked(), "it has what it had");
        assertEquals(ExitCodes.OK, run("apply", plan), this::all);
    }

    @Test
    void anAgentThatTheSnapshotDoesNotKnowComesBackAndOneThatIsOffHoldsNoServerUp() throws Exception {
        build(1, "control-plane");
        String name = taken();
        assertEquals(
                ExitCodes.OK,
                run(
                        "add-node",
                        plan,
                        "--name",
                        "node4",
                        "--host",
                        "192.168.5.14",
                        "--role",
                        "agent",
                        "--accept-new-host-keys"),
                this::all);
        assertEquals(ExitCodes.OK, run("snapshot", "restore", plan, name, "--confirm", "practice"), this::all);
        assertEquals(List.of("node1", "node4"), members());
        bench.homelab().power("node4", false);
        assertEquals(ExitCodes.FAILED, run("snapshot", "restore", plan, name, "--confirm", "practice"), this::all);
        assertTrue(shell(0).read(K3sPaths.RESTORE).isEmpty(), "apply may start what it will");
        bench.homelab().power("node4", true);
        until("192.168.5.14");
        assertEquals(ExitCodes.OK, run("apply", plan), this::all);
        assertEquals(List.of("node1", "node4"), members());
    }

    @Test
    void aDamagedSnapshotLeavesEverythingAsItWas() throws Exception {
        build(3, "control-plane");
        String name = taken();
        drill();
        shell(0).write(K3sPaths.SNAPSHOTS + "/" + name, "0600", dev.hearth.domain.secret.Secret.of("half"));
        assertEquals(ExitCodes.FAILED, run("snapshot", "restore", plan, name, "--confirm", "practice"), this::all);
        assertTrue(err.toString().contains("k3s could not go back to the snapshot " + name), this::all);
        assertEquals(ExitCodes.OK, run("apply", plan), this::all);
        assertTrue(marked(), "the cluster has what it had");
    }

    @Test
    void aSnapshotOfAnotherServerThanTheFirstIsRestoredThere() throws Exception {
        build(3, "control-plane");
        String name = takenOnNode2();
        assertEquals(ExitCodes.OK, run("snapshot", "restore", plan, name, "--confirm", "practice"), this::all);
        String config = shell(0).read(K3sPaths.CONFIG).orElseThrow();
        assertTrue(
                config.contains("server: \"https://192.168.5.200:6443\"") && !config.contains("cluster-init"),
                "the first server would begin another cluster");
        whole();
    }

    /** Ends the run the moment a step acts. */
    private void cutShort(String step, String name) throws Exception {
        CompletableFuture<RunHandle> handle = new CompletableFuture<>();
        handle.complete(start(name, entry -> stopAt(step, entry, handle)));
        assertEquals(Event.Outcome.CANCELLED, handle.get().await());
    }

    private RunHandle start(String name, java.util.function.Consumer<Entry> heard) throws Exception {
        return start(bench.operations().restore(spec(), name), heard);
    }

    private RunHandle start(Workbench.Prepared restore, java.util.function.Consumer<Entry> heard) {
        return new Engine(bench.homelab().clock(), Limits.usual())
                .start(restore.plan(), Event.Mode.APPLY, new MemoryJournal(), heard::accept, line -> {});
    }

    private static void stopAt(String step, Entry entry, CompletableFuture<RunHandle> handle) {
        if (entry.event() instanceof Event.StepActing acting
                && acting.step().value().equals(step)) {
            handle.thenAccept(run -> run.cancel(Event.Cancel.NOW));
        }
    }

    private void whole() throws Exception {
        assertFalse(marked(), "what came after the snapshot is gone");
        assertEquals(
                3,
                api().nodes().stream()
                        .filter(NodeStatus::ready)
                        .filter(NodeStatus::etcdVoter)
                        .count());
        for (int i = 0; i < 3; i++) {
            assertTrue(shell(i).read(K3sPaths.RESTORE).isEmpty());
            assertTrue(shell(i).unit(K3sPaths.SERVER_UNIT).enabled());
        }
        assertEquals(ExitCodes.OK, run("apply", plan), this::all);
        assertTrue(out.toString().contains("Ready: 0 changes"), this::all);
    }

    /** Its disk died. */
    private void renew(String node, String address) throws Exception {
        bench.homelab().power(node, false);
        bench.homelab().reinstall(node);
        bench.homelab().power(node, true);
        until(address);
        SshAccess access = spec().nodes().stream()
                .filter(each -> each.name().equals(node))
                .findFirst()
                .orElseThrow()
                .access();
        bench.hosts().pin(access, bench.hosts().hostKey(access));
    }

    private String taken() throws Exception {
        assertEquals(ExitCodes.OK, run("snapshot", "take", plan), this::all);
        return bench.operations().snapshots(spec()).all().getFirst().name();
    }

    private String another(String name) throws Exception {
        run("snapshot", "take", plan);
        return bench.operations().snapshots(spec()).all().stream()
                .map(Snapshot::name)
                .filter(each -> !each.equals(name))
                .findFirst()
                .orElseThrow();
    }

    /** A restore whose server is at it. */
    private RunHandle resetting(String name) throws Exception {
        RunHandle run = start(name, entry -> {});
        while (shell(0).read(K3sPaths.RESTORE).isEmpty()) {
            bench.homelab().clock().sleep(java.time.Duration.ofSeconds(1));
        }
        return run;
    }

    private String takenOnNode2() throws Exception {
        bench.homelab().power("node1", false);
        while (bench.network()
                .api(dev.hearth.domain.net.Ipv4.of("192.168.5.200"), java.time.Duration.ofSeconds(1))
                .isEmpty()) {
            bench.homelab().clock().sleep(java.time.Duration.ofSeconds(1));
        }
        run("snapshot", "take", plan);
        bench.homelab().power("node1", true);
        until("192.168.5.11");
        return bench.operations().snapshots(spec()).all().stream()
                .filter(each -> each.node().equals("node2"))
                .findFirst()
                .orElseThrow()
                .name();
    }

    /** It leaves something in the cluster. */
    private void drill() {
        assertEquals(ExitCodes.OK, run("drill", plan), this::all);
    }

    private boolean marked() throws Exception {
        return api().objects()
                .get(DAEMON_SET)
                .orElseThrow()
                .texts("metadata", "annotations")
                .containsKey("hearth.dev/drill");
    }

    private ClusterSpec spec() throws Exception {
        return bench.check(bench.planFiles().read(Path.of(plan)).draft()).spec();
    }

    private NodeShell shell(int server) throws Exception {
        List<dev.hearth.domain.cluster.NodeSpec> servers = spec().servers();
        return new NodeShell(
                servers.get(server).name(),
                bench.hosts().connect(servers.get(server).access()));
    }
}
