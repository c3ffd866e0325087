// SPDX-License-Identifier: Apache-2.0
package dev.hearth.app;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearth.app.cli.ExitCodes;
import dev.hearth.domain.cluster.ClusterDraft;
import dev.hearth.domain.cluster.Health;
import dev.hearth.domain.net.Ipv4;
import dev.hearth.domain.release.Releases;
import dev.hearth.domain.secret.Secret;
import dev.hearth.manifest.KubeVip;
import dev.hearth.manifest.KubeVipSettings;
import dev.hearth.port.NodeStatus;
import dev.hearth.practice.Fault;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What is done to a cluster that stands, as a person types it, on the practice homelab: the real steps. */
@Timeout(180)
class AftercareCommandTest extends TypedCommands {
    @Test
    void aServerLeavesWithEverythingThatWasItsOwnAndTheSecondRunKnowsItNoMore() throws Exception {
        build(3, "control-plane");
        Files.writeString(
                Path.of(plan),
                "# the rack in the cellar\n" + Files.readString(Path.of(plan))
                        + "accepted: [node2/os.virt, node3/os.virt]\n");
        bench.clusters().save(bench.planFiles().read(Path.of(plan)).draft());

        assertEquals(ExitCodes.FINDINGS, run("remove-node", plan, "node3", "--confirm", "node3"), err::toString);
        assertTrue(err.toString().contains("bears fewer failures"), err::toString);
        assertEquals(3, members().size());

        assertEquals(
                ExitCodes.OK, run("remove-node", plan, "node3", "--confirm", "node3", "--accept-quorum"), this::all);
        assertEquals(List.of("node1", "node2"), members());
        assertEquals("", leftovers("192.168.5.13"));
        assertFalse(secret("node3.node-password.k3s"), "the next machine of that name would be refused");
        assertTrue(secret("node2.node-password.k3s"));
        String written = Files.readString(Path.of(plan));
        assertFalse(written.contains("node3"), written);
        assertTrue(written.contains("# the rack in the cellar"), written);
        assertEquals(
                java.util.Set.of("node2/os.virt"),
                bench.planFiles().read(Path.of(plan)).draft().accepted());
        assertEquals(
                java.util.Set.of("node2/os.virt"),
                bench.clusters().load("practice").accepted());

        assertEquals(ExitCodes.OK, run("status", plan, "--steps"), this::all);
        assertEquals(
                ExitCodes.FINDINGS,
                run("remove-node", plan, "node3", "--confirm", "node3", "--accept-quorum"),
                this::all);
        assertTrue(err.toString().contains("no node of this name"), err::toString);
    }

    @Test
    void theFirstServerAndHolderOfTheAddressLeavesAndTheOthersStaySound() throws Exception {
        build(3, "control-plane");
        assertEquals("node1", holder());
        assertEquals(
                ExitCodes.OK, run("remove-node", plan, "node1", "--confirm", "node1", "--accept-quorum"), this::all);
        assertEquals(List.of("node2", "node3"), members());
        assertFalse(holder().equals("node1"));
        assertEquals("", leftovers("192.168.5.11"));
        assertEquals(ExitCodes.OK, run("apply", plan), this::all);
        assertTrue(out.toString().contains("Ready: 0 changes"), this::all);
    }

    @Test
    void oneOfTwoServersStaysAMemberUntilItsNodeIsGone() throws Exception {
        build(2, "control-plane");
        assertEquals(
                ExitCodes.OK, run("remove-node", plan, "node1", "--confirm", "node1", "--accept-quorum"), this::all);
        assertEquals(List.of("node2"), members());
        assertEquals("", leftovers("192.168.5.11"));
        assertEquals(
                ExitCodes.FINDINGS,
                run("remove-node", plan, "node2", "--confirm", "node2", "--accept-quorum"),
                this::all);
        assertTrue(err.toString().contains("last server"), err::toString);
        assertEquals(List.of("node2"), members());
    }

    @Test
    void aDeadServerLeavesAndOneMoreMayNot() throws Exception {
        build(3, "control-plane");
        bench.homelab().power("node2", false);
        assertEquals(
                ExitCodes.FINDINGS,
                run("remove-node", plan, "node3", "--confirm", "node3", "--accept-quorum"),
                this::all);
        assertTrue(err.toString().contains("The cluster would stop without node3"), err::toString);
        assertEquals(3, members().size());
        assertEquals(ExitCodes.OK, run("remove-node", plan, "node2", "--confirm", "node2"), this::all);
        assertEquals(List.of("node1", "node3"), members());
        assertTrue(out.toString().contains("not reachable"), this::all);
    }

    @Test
    void aNodeWhoseRemovalWasStoppedTakesPodsAgain() throws Exception {
        build(3, "control-plane");
        api().objects().cordon("node3");
        assertEquals(ExitCodes.OK, run("apply", plan), this::all);
        assertTrue(out.toString().contains("removal that did not end: node3"), this::all);
        assertTrue(api().nodes().stream().noneMatch(NodeStatus::leaving));
    }

    @Test
    void twoDeadServersLeaveOneAfterTheOther() throws Exception {
        build(3, "control-plane");
        assertEquals(
                ExitCodes.OK,
                run("add-node", plan, "--name", "node4", "--host", "192.168.5.14", "--accept-new-host-keys"),
                this::all);
        bench.homelab().power("node4", false);
        assertEquals(
                ExitCodes.FAILED,
                run("remove-node", plan, "node3", "--confirm", "node3", "--accept-quorum"),
                this::all);
        assertTrue(
                err.toString().contains("192.168.5.14 does not answer")
                        && out.toString().contains("node3 has left the cluster and the plan"),
                this::all);
        assertFalse(Files.readString(Path.of(plan)).contains("node3"));
        assertEquals(ExitCodes.OK, run("remove-node", plan, "node4", "--confirm", "node4"), this::all);
        assertEquals(List.of("node1", "node2"), members());
        assertEquals(ExitCodes.OK, run("apply", plan), this::all);
    }

    @Test
    void anAgentThatWasAwayBeforeFailsNoRemoval() throws Exception {
        List<dev.hearth.domain.cluster.ClusterDraft.Node> nodes =
                new java.util.ArrayList<>(bench.firstDraft().nodes());
        nodes.add(new dev.hearth.domain.cluster.ClusterDraft.Node(
                "node4", "192.168.5.14", "", "agent", "", dev.hearth.domain.cluster.ClusterDraft.Ssh.empty()));
        build(nodes, "control-plane");
        bench.homelab().power("node4", false);
        bench.homelab().clock().sleep(java.time.Duration.ofSeconds(70));
        assertEquals(
                ExitCodes.OK, run("remove-node", plan, "node3", "--confirm", "node3", "--accept-quorum"), this::all);
        assertTrue(out.toString().contains("away as before: node4"), this::all);
    }

    @Test
    void aServerWhoseRemovalWasGivenUpStartsAgainWhenItEnds() throws Exception {
        build(2, "control-plane");
        var shell = new dev.hearth.node.NodeShell("node2", bench.hosts().connect(node(2).access()));
        shell.done(dev.hearth.node.NodeCommands.retire(dev.hearth.node.K3sPaths.SERVER_UNIT));
        assertEquals(ExitCodes.OK, run("apply", plan), this::all);
        api().objects().delete(new dev.hearth.port.ObjectRef("v1", "Node", "", "node2"));
        bench.homelab().clock().sleep(java.time.Duration.ofSeconds(60));
        assertEquals(List.of("node1", "node2"), members(), "k3s ended, and systemd started it again");
    }

    @Test
    void nothingIsChangedWithoutTheRightWord() throws Exception {
        build(3, "control-plane");
        for (String[] words : List.of(
                new String[] {"remove-node", plan, "node3"},
                new String[] {"remove-node", plan, "node3", "--confirm", "node2"},
                new String[] {"remove-node", plan, "node9", "--confirm", "node9"},
                new String[] {"uninstall", plan},
                new String[] {"uninstall", plan, "--confirm", "node1"})) {
            assertEquals(ExitCodes.FINDINGS, run(words), this::all);
        }
        assertEquals(ExitCodes.CHANGES, run("remove-node", plan, "node3", "--dry-run", "--accept-quorum"), this::all);
        assertEquals(ExitCodes.CHANGES, run("uninstall", plan, "--dry-run"), this::all);
        assertTrue(out.toString().contains("Remove interface flannel.1 (node3)"), this::all);
        assertEquals(ExitCodes.OK, run("status", plan, "--steps"), this::all);
    }

    @Test
    void allNodesAreLeftAsTheyWereAndTheOneThatWasOffIsCleanedLater() throws Exception {
        build(3, "control-plane");
        bench.clusters().save(bench.firstDraft());
        bench.clusters().built("practice", java.time.Instant.EPOCH);
        Path own = bench.kubeconfigs().defaultFile();
        Secret kubeconfig = bench.kubeconfigs().load(bench.kubeconfig("practice"));
        bench.kubeconfigs().merge(own, "practice", kubeconfig);
        bench.homelab().power("node2", false);
        assertEquals(ExitCodes.FAILED, run("uninstall", plan, "--confirm", "practice"), this::all);
        assertTrue(err.toString().contains("192.168.5.12"), err::toString);
        assertEquals("", leftovers("192.168.5.11"));
        assertEquals("", leftovers("192.168.5.13"));
        assertTrue(bench.clusters().list().getFirst().builtAt().isPresent(), "a node has it still");
        bench.homelab().power("node2", true);
        until("192.168.5.12");
        assertEquals(ExitCodes.OK, run("uninstall", plan, "--confirm", "practice"), this::all);
        assertTrue(bench.clusters().list().getFirst().builtAt().isEmpty(), "the welcome page would call it built");
        assertTrue(out.toString().contains("kubectl config delete-context practice"), this::all);
        assertTrue(bench.kubeconfigs().contains(own, "practice", kubeconfig), "it is not Hearth's file");
        assertEquals(
                dev.hearth.domain.problem.ProblemCode.KUBECONFIG_UNREADABLE,
                org.junit.jupiter.api.Assertions.assertThrows(
                                dev.hearth.domain.problem.ProblemException.class,
                                () -> bench.kubeconfigs().load(bench.kubeconfig("practice")))
                        .problem()
                        .code());
        assertEquals("", leftovers("192.168.5.12"));
        assertEquals(ExitCodes.OK, run("uninstall", plan, "--confirm", "practice"), this::all);
        assertTrue(out.toString().contains("Ready: 0 changes"), this::all);
        build(3, "control-plane");
    }

    @Test
    void theAddressMovesAndTheSilenceIsMeasured() throws Exception {
        build(3, "control-plane");
        String before = holder();
        assertEquals(ExitCodes.OK, run("drill", plan), this::all);
        Matcher measured = Pattern.compile(before + " -> (node\\d), API silent (\\d+\\.\\d) s")
                .matcher(out.toString());
        assertTrue(measured.find(), this::all);
        assertEquals(holder(), measured.group(1));
        assertTrue(Double.parseDouble(measured.group(2)) < 30, measured.group());
        assertEquals(ExitCodes.OK, run("status", plan, "--steps"), this::all);
    }

    /** The cluster calls it Ready for most of a minute more. */
    @ParameterizedTest
    @ValueSource(ints = {0, 70})
    void nothingIsDrilledWhileAServerIsAway(int seconds) throws Exception {
        build(3, "control-plane");
        String before = holder();
        bench.homelab().power("node3", false);
        bench.homelab().clock().sleep(java.time.Duration.ofSeconds(seconds));
        assertEquals(ExitCodes.FAILED, run("drill", plan, "--json"), this::all);
        assertTrue(all().contains("drill-not-whole"), this::all);
        assertFalse(all().contains("delete Pod"), this::all);
        assertEquals(before, holder());
    }

    /** One of two is dead: no waiting helps. */
    @Test
    void aLostQuorumIsNamedWithWhoIsMissing() throws Exception {
        build(2, "control-plane");
        Files.writeString(Path.of(plan), Files.readString(Path.of(plan)) + "accepted: [node2/ssh]\n");
        bench.homelab().power("node2", false);
        bench.homelab().clock().sleep(java.time.Duration.ofSeconds(60));
        assertEquals(ExitCodes.FAILED, run("repair", plan), this::all);
        assertFalse(out.toString().contains("Nothing had drifted."), this::all);
        for (String[] words : List.of(
                new String[] {"repair", plan, "--json"},
                new String[] {"remove-node", plan, "node2", "--confirm", "node2", "--json"},
                new String[] {"upgrade", plan, "--json"})) {
            assertEquals(ExitCodes.FAILED, run(words), this::all);
            assertTrue(all().contains("quorum-lost"), this::all);
        }
        bench.homelab().reinstall("node2");
        bench.homelab().power("node1", false);
        List.of("node1", "node2").forEach(node -> bench.homelab().power(node, true));
        until("192.168.5.12");
        assertEquals(ExitCodes.FAILED, run("repair", plan, "--json", "--host-key", key(2)), this::all);
        assertTrue(
                all().contains("quorum-lost"),
                "k3s that is started anew waits for the other for ever, and a new disk votes for nobody: " + all());
    }

    @Test
    void aServerBecomesAnAgentOnlyByLeavingAndComingBack() throws Exception {
        build(3, "control-plane");
        assertEquals(
                ExitCodes.OK,
                run("add-node", plan, "--name", "node4", "--host", "192.168.5.14", "--accept-new-host-keys"),
                this::all);
        ClusterDraft built = bench.planFiles().read(Path.of(plan)).draft();
        var shell = new dev.hearth.node.NodeShell("node4", bench.hosts().connect(node(4).access()));
        String config = shell.read(dev.hearth.node.K3sPaths.CONFIG).orElseThrow();
        ClusterDraft.Node server = built.nodes().get(3);
        for (ClusterDraft.Node other : List.of(
                new ClusterDraft.Node("node4", server.host(), "", "agent", "", ClusterDraft.Ssh.empty()),
                new ClusterDraft.Node("node5", server.host(), "", "", "", ClusterDraft.Ssh.empty()))) {
            bench.planFiles()
                    .write(
                            built.withNodes(Stream.concat(built.nodes().stream().limit(3), Stream.of(other))
                                    .toList()),
                            Path.of(plan));
            for (String command : List.of("apply", "repair")) {
                assertEquals(ExitCodes.FINDINGS, run(command, plan), this::all);
            }
            assertEquals(config, shell.read(dev.hearth.node.K3sPaths.CONFIG).orElseThrow());
        }
        bench.planFiles().write(built, Path.of(plan));
        assertEquals(
                ExitCodes.OK, run("remove-node", plan, "node4", "--confirm", "node4", "--accept-quorum"), this::all);
        api().apply(KubeVip.manifests(
                        Ipv4.of("192.168.5.200"),
                        "eth9",
                        new Releases.KubeVip("v1", "kube-vip"),
                        KubeVipSettings.DEFAULT)
                .getLast());
        assertEquals(
                ExitCodes.OK,
                run("add-node", plan, "--name", "node4", "--host", "192.168.5.14", "--role", "agent"),
                this::all);
        assertTrue(
                out.toString()
                        .contains(
                                "New settings for DaemonSet kube-system/kube-vip-ds: its pods start anew on all nodes"),
                this::all);
        assertEquals(3, api().nodes().stream().filter(NodeStatus::etcdVoter).count());
        assertEquals(List.of("node1", "node2", "node3", "node4"), members());
    }

    @Test
    void aClusterIsHealthyDegradedOrBrokenByWhoIsAway() throws Exception {
        build(3, "platform");
        bench.clusters().built("practice", java.time.Instant.EPOCH);
        assertEquals(ExitCodes.OK, run("status", plan, "--steps"), this::all);
        assertEquals(Health.Level.HEALTHY, remembered());
        assertTrue(
                out.toString().startsWith("The API answers at"),
                "what works is said before the steps are looked at: " + all());
        assertTrue(out.toString().contains("3 of 3 servers vote, 1 more may fail."), this::all);
        assertFalse(
                out.toString().contains("node3/join-server"), "a step that is as planned is only counted: " + all());
        assertTrue(
                out.toString()
                        .lines()
                        .anyMatch(line ->
                                line.matches("Traefik +(\\d+) of \\1 steps as planned, 1 of 1 workloads ready")),
                this::all);
        bench.homelab().power("node3", false);
        assertEquals(ExitCodes.DEGRADED, run("status", plan, "--steps"), this::all);
        assertTrue(out.toString().contains("2 of 3 servers vote, 0 more may fail."), this::all);
        assertTrue(
                out.toString()
                        .lines()
                        .anyMatch(line -> line.matches(".*node3/join-server +unreachable +node3/connect")),
                this::all);
        assertEquals("", err.toString(), "a node that is off is no error");
        assertEquals(ExitCodes.DEGRADED, run("status", plan, "--steps", "--json"), this::all);
        assertTrue(
                out.toString()
                        .lines()
                        .toList()
                        .getLast()
                        .contains(
                                "\"event\":\"health\",\"level\":\"degraded\",\"api\":true,\"pages\":true,\"servers\":3,\"voting\":2,\"may-fail\":0"),
                this::all);
        bench.homelab().power("node2", false);
        assertEquals(ExitCodes.BROKEN, run("status", plan, "--steps"), this::all);
        assertTrue(out.toString().contains("0 of 3 servers answer, 2 are needed"), this::all);
        assertEquals(Health.Level.BROKEN, remembered());
    }

    /** What the list of clusters says. */
    private Health.Level remembered() throws Exception {
        return bench.clusters().list().getFirst().looked().orElseThrow().level();
    }

    @Test
    void whatDriftedIsDegradedWhileTheApiAnswers() throws Exception {
        build(3, "control-plane");
        drift();
        assertEquals(ExitCodes.DEGRADED, run("status", plan, "--steps"), this::all);
        assertTrue(out.toString().contains("3 of 3 servers vote, 1 more may fail."), this::all);
    }

    @Test
    void oneServerHasNothingToDrill() throws Exception {
        build(1, "control-plane");
        assertEquals(ExitCodes.FINDINGS, run("drill", plan), this::all);
    }

    @Test
    void aNodeIsAddedToPlanAndClusterAndTheOthersDoNotChange() throws Exception {
        build(3, "control-plane");
        assertEquals(ExitCodes.FAILED, run("add-node", plan, "--name", "node4", "--host", "192.168.5.14"), this::all);
        assertTrue(
                err.toString().contains("--accept-new-host-keys")
                        && !err.toString().contains("Press"),
                this::all);
        assertEquals(
                ExitCodes.OK,
                run("add-node", plan, "--name", "node4", "--host", "192.168.5.14", "--accept-new-host-keys"),
                this::all);
        assertTrue(
                out.toString().contains("0 changes on node1, node2, node3.")
                        && !out.toString().contains("anew on all nodes"),
                this::all);
        assertEquals(List.of("node1", "node2", "node3", "node4"), members());
        assertEquals(4, bench.planFiles().read(Path.of(plan)).draft().nodes().size());
        assertEquals(ExitCodes.OK, run("add-node", plan, "--name", "node4", "--host", "192.168.5.14"), this::all);
        assertTrue(out.toString().contains("Ready: 0 changes"), this::all);

        assertEquals(
                ExitCodes.OK, run("add-node", plan, "--name", "node4", "--host", "192.168.5.14", "--json"), this::all);
        assertEquals(
                List.of(),
                out.toString().lines().filter(line -> !line.startsWith("{")).toList(),
                "sentences among the events");
        assertTrue(err.toString().contains("0 changes on node1, node2, node3."), this::all);
    }

    @Test
    void whatIsFoundOnTheOthersKeepsNobodyFromJoining() throws Exception {
        build(3, "control-plane");
        bench.homelab().set(Fault.CLOCK_OFF, true);
        assertEquals(
                ExitCodes.OK,
                run("add-node", plan, "--name", "node4", "--host", "192.168.5.14", "--accept-new-host-keys"),
                this::all);
        assertEquals(List.of("node1", "node2", "node3", "node4"), members());
    }

    @Test
    void theAdviceForAnUnknownHostIsTakenByEveryCommand() throws Exception {
        ClusterDraft draft = bench.firstDraft();
        bench.planFiles()
                .write(
                        draft.withPlatform(draft.platform()
                                .withGit(new ClusterDraft.Git("", "git@git.home:home.git", "", "", "", ""))),
                        Path.of(plan));
        assertEquals(ExitCodes.FAILED, run("copies", plan), this::all);
        assertTrue(
                err.toString().contains("The Git host is new to Hearth")
                        && err.toString().contains("--accept-new-host-keys"),
                this::all);
        assertEquals(ExitCodes.CHANGES, run("copies", plan, "--accept-new-host-keys"), this::all);
        assertEquals(ExitCodes.CHANGES, run("copies", plan), this::all);
        for (String command : List.of(
                "plan",
                "apply",
                "repair",
                "status",
                "drill",
                "upgrade",
                "uninstall",
                "snapshot list",
                "snapshot take")) {
            noPlan(Stream.of(command.split(" "), new String[] {plan + ".none", "--accept-new-host-keys", "--json"})
                    .flatMap(Stream::of)
                    .toArray(String[]::new));
        }
        noPlan("kit", "check", "kit.age", plan + ".none", "--accept-new-host-keys", "--json");
        noPlan("remove-node", plan + ".none", "node1", "--accept-new-host-keys", "--json");
    }

    @Test
    void theGitHostIsNoConcernOfWhatNeverSpeaksToIt() throws Exception {
        build(1, "control-plane");
        ClusterDraft draft = bench.planFiles().read(Path.of(plan)).draft();
        bench.planFiles()
                .write(
                        draft.withPlatform(bench.firstDraft()
                                .platform()
                                .withGit(new ClusterDraft.Git("", "git@git.home:home.git", "", "", "", ""))),
                        Path.of(plan));
        assertEquals(ExitCodes.OK, run("snapshot", "list", plan), this::all);
        assertEquals(ExitCodes.FAILED, run("plan", plan), this::all);
        assertTrue(err.toString().contains("The Git host is new to Hearth"), this::all);
    }

    /** Whatever is asked for, a timer does not take it for an answer. */
    private void noPlan(String... words) {
        assertEquals(ExitCodes.USAGE, run(words), this::all);
        assertTrue(out.toString().contains("plan-file-unreadable"), this::all);
    }

    @Test
    void aKeyIsTheFileThatWasTypedWhereverThePlanFileIs() throws Exception {
        build(1, "control-plane");
        String[] adding = {
            "add-node",
            plan,
            "--name",
            "node2",
            "--host",
            "192.168.5.12",
            "--login",
            "key",
            "--key",
            "keys/../id_lab",
            "--accept-new-host-keys"
        };
        assertEquals(ExitCodes.OK, run(adding), this::all);
        assertEquals(
                Path.of("id_lab").toAbsolutePath().toString(),
                bench.planFiles()
                        .read(Path.of(plan))
                        .draft()
                        .nodes()
                        .getLast()
                        .ssh()
                        .key());
        assertEquals(ExitCodes.OK, run(adding), this::all);
        assertTrue(out.toString().contains("Ready: 0 changes"), this::all);
    }

    @Test
    void aNodeThatThePlanCannotHaveIsNotWritten() throws Exception {
        build(1, "control-plane");
        String before = Files.readString(Path.of(plan));
        assertEquals(ExitCodes.USAGE, run("add-node", plan, "--name", "node1", "--host", "192.168.5.14"), this::all);
        assertEquals(ExitCodes.USAGE, run("add-node", plan, "--name", "node2", "--host", "192.168.5.11"), this::all);
        assertEquals(
                ExitCodes.USAGE,
                run("add-node", plan, "--name", "node2", "--host", "192.168.5.12", "--role", "queen"),
                this::all);
        assertEquals(before, Files.readString(Path.of(plan)));
    }

    @Test
    void aMemberThatThePlanDoesNotKnowIsNotAddedUnderAnotherName() throws Exception {
        build(3, "control-plane");
        String before = Files.readString(Path.of(plan));
        assertEquals(
                ExitCodes.OK,
                run("add-node", plan, "--name", "node4", "--host", "192.168.5.14", "--accept-new-host-keys"),
                this::all);
        Files.writeString(Path.of(plan), before);
        assertEquals(ExitCodes.FINDINGS, run("add-node", plan, "--name", "node5", "--host", "192.168.5.14"), this::all);
        assertTrue(err.toString().contains("In the cluster: node4 192.168.5.14"), this::all);
        assertEquals(List.of("node1", "node2", "node3", "node4"), members());
        assertFalse(all().contains("changes on node1"), "it is not even looked further");
    }

    @Test
    void whatDriftedIsNotMendedByTheWay() throws Exception {
        build(3, "control-plane");
        drift();
        assertEquals(
                ExitCodes.FINDINGS,
                run("add-node", plan, "--name", "node4", "--host", "192.168.5.14", "--accept-new-host-keys"),
                this::all);
        assertEquals(List.of("node1", "node2", "node3"), members());
    }

    private void drift() throws Exception {
        var access = bench.check(bench.firstDraft()).spec().nodes().getFirst().access();
        bench.hosts()
                .connect(access)
                .run(dev.hearth.node.NodeCommands.writeFile(
                        "/etc/rancher/k3s/config.yaml",
                        "0600",
                        Secret.of("# hearth-cluster: practice\nnode-name: \"node1\"\n")));
    }
}
