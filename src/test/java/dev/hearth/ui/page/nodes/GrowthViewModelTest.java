// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.nodes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearth.app.PracticeWorkbench;
import dev.hearth.domain.cluster.ClusterDraft;
import dev.hearth.domain.cluster.NodeSpec;
import dev.hearth.domain.net.Ipv4;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.domain.release.Releases;
import dev.hearth.domain.secret.Secret;
import dev.hearth.engine.plan.Change;
import dev.hearth.engine.plan.Plan;
import dev.hearth.engine.run.Entry;
import dev.hearth.engine.run.Event;
import dev.hearth.engine.run.RunState;
import dev.hearth.manifest.KubeVip;
import dev.hearth.manifest.KubeVipSettings;
import dev.hearth.port.Network;
import dev.hearth.port.Preflight;
import dev.hearth.practice.Fault;
import dev.hearth.practice.LeapClock;
import dev.hearth.text.Texts;
import dev.hearth.ui.Errand;
import dev.hearth.ui.Workbench.Prepared;
import dev.hearth.ui.draft.DraftModel;
import dev.hearth.ui.kit.WindowThread;
import dev.hearth.ui.page.nodes.GrowthViewModel.Step;
import dev.hearth.ui.wizard.PageContext;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A node more, with the real checks, recipe and engine on practice machines. */
class GrowthViewModelTest {
    private final PracticeWorkbench bench = PracticeWorkbench.begin(new LeapClock());
    private final WindowThread window = new WindowThread();
    private final ExecutorService background = Executors.newVirtualThreadPerTaskExecutor();
    private final DraftModel draft = new DraftModel(
            bench::check,
            bench.firstDraft().withPlatform(ClusterDraft.Platform.empty().withScope("control-plane")));
    private final PageContext context =
            new PageContext(bench, draft, Texts.in(Locale.ENGLISH), window, background, bench.clock());
    private final NodesViewModel main = window.get(() -> new NodesViewModel(context));
    private final List<Prepared> started = new ArrayList<>();
    private GrowthViewModel growth;

    @BeforeEach
    void aClusterStands() throws Exception {
        for (NodeSpec node : draft.spec().orElseThrow().nodes()) {
            bench.hosts().pin(node.access(), bench.hosts().hostKey(node.access()));
        }
        assertEquals(
                Event.Outcome.READY,
                bench.start(bench.prepare(draft.spec().orElseThrow()), Event.Mode.APPLY, entry -> {}, line -> {})
                        .await());
        growth = window.get(() -> new GrowthViewModel(context, main, main::field));
        growth.onStart(started::add);
    }

    @AfterEach
    void end() {
        window.run(growth::end);
        bench.close();
        window.close();
        background.shutdown();
    }

    private void type(String field, String text) {
        window.run(() -> growth.nodes().field(field).textProperty().set(text));
    }

    private Step step() {
        return window.get(() -> growth.stepProperty().getValue());
    }

    private Map<String, Preflight.Status> found() {
        return window.get(
                () -> growth.nodes().preflight().stateProperty().get().report().orElseThrow().findings().stream()
                        .filter(finding -> finding.check().startsWith("add."))
                        .collect(Collectors.toMap(Preflight.Finding::check, Preflight.Finding::status)));
    }

    private void checked() {
        window.run(growth::next);
        window.run(() -> growth.nodes()
                .keys()
                .questionProperty()
                .get()
                .ifPresent(question -> question.answer().accept(true)));
        window.await("the checks are over", () -> {
            growth.nodes()
                    .keys()
                    .questionProperty()
                    .get()
                    .ifPresent(question -> question.answer().accept(true));
            return growth.nodes().preflight().current();
        });
    }

    @Test
    void aNodeIsAddedAndTheOthersStayAsTheyAre() throws Exception {
        assertEquals(
                "node4", window.get(() -> growth.draft().get().nodes().getLast().name()));
        assertEquals(
                "192.168.5.14",
                window.get(
                        () -> growth.nodes().field("nodes.host").textProperty().get()),
                "the first free address after the others");
        window.await(
                "somebody is there",
                () -> growth.thereProperty().getValue().equals(Optional.of(Network.Reach.State.OPEN)));
        type("nodes.role", "agent");
        checked();
        assertEquals(Step.CHECKS, step());
        assertEquals(
                Map.of(
                        "add.api",
                        Preflight.Status.OK,
                        "add.san",
                        Preflight.Status.OK,
                        "add.health",
                        Preflight.Status.OK,
                        "add.etcd",
                        Preflight.Status.OK,
                        "add.skew",
                        Preflight.Status.OK,
                        "add.flags",
                        Preflight.Status.OK),
                found());
        window.run(() ->
                growth.nodes().preflight().accept(growth.nodes().preflight().open(), true));
        window.run(growth::next);
        window.await(
                "it was looked what changes",
                () -> growth.lookedProperty().getValue().isPresent());
        assertEquals(List.of(), window.get(() -> growth.problemsProperty().getValue()));
        assertEquals(0, growth.elsewhere());
        assertEquals("", growth.everywhere());
        assertTrue(growth.dryProperty().getValue().count("node4") > 0);
        assertEquals(3, draft.get().nodes().size(), "nothing is changed before it is begun");
        window.run(growth::next);
        assertEquals(
                List.of(Errand.GROWTH), started.stream().map(Prepared::errand).toList());
        window.run(main.history()::undo);
        assertEquals(
                List.of("node1", "node2", "node3", "node4"),
                draft.get().nodes().stream().map(ClusterDraft.Node::name).toList(),
                "no key takes it out of the plan");
        assertEquals(
                Event.Outcome.READY,
                bench.start(started.getFirst(), Event.Mode.APPLY, entry -> {}, line -> {})
                        .await());
    }

    /** As where another computer has let it join. */
    @Test
    void aNodeThatWasFoundInItsPlaceStaysInThePlan() throws Exception {
        type("nodes.role", "agent");
        checked();
        window.run(() ->
                growth.nodes().preflight().accept(growth.nodes().preflight().open(), true));
        window.run(growth::next);
        window.await(
                "it was looked what changes",
                () -> growth.lookedProperty().getValue().isPresent());
        window.run(growth::next);
        bench.clusters().save(draft.get());
        RunState run = RunState.of(Plan.of(List.of(), true))
                .on(new Entry(1, bench.clock().instant(), new Event.RunEnded(Event.Outcome.READY, Duration.ZERO)));
        window.run(() -> draft.ranProperty().set(Optional.of(run)));
        growth.left();
        assertEquals(4, bench.clusters().load(draft.get().name()).nodes().size());
    }

    @Test
    void whatIsWrongStaysEnteredAndGivingUpLeavesTheDraft() {
        ClusterDraft before = draft.get();
        type("nodes.name", "Node 4");
        type("nodes.host", "192.168.5.200");
        window.run(growth::next);
        assertEquals(Step.WHERE, step());
        assertTrue(window.get(() ->
                        growth.nodes().field("nodes.name").problemProperty().get())
                .isPresent());
        assertEquals(
                "192.168.5.200",
                window.get(
                        () -> growth.nodes().field("nodes.host").textProperty().get()));
        window.run(growth::end);
        assertEquals(before, draft.get());
    }

    @Test
    void goingBackKeepsWhatWasEntered() {
        type("nodes.role", "agent");
        checked();
        window.run(growth::back);
        assertEquals(Step.WHERE, step());
        assertEquals(
                "agent",
                window.get(
                        () -> growth.nodes().field("nodes.role").textProperty().get()));
    }

    @Test
    void aNodeThatTheClusterKnowsOrOneThatIsNotWholeStopsIt() {
        bench.homelab().power("node2", false);
        window.await(
                "the cluster sees it",
                () -> bench.operations()
                        .health(draft.spec().orElseThrow())
                        .away()
                        .contains("node2"));
        checked();
        assertEquals(Preflight.Status.BLOCKING, found().get("add.health"));
        window.run(growth::next);
        assertEquals(Step.CHECKS, step());
        assertTrue(window.get(() -> growth.nodes().preflight().open()).stream()
                .map(Preflight.Finding::problem)
                .anyMatch(problem -> problem != null && problem.code() == ProblemCode.ADD_NOT_HEALTHY));
    }

    @Test
    void aNodeThatOthersHaveAddedIsTakenIntoThePlanAndNoOtherOfItsName() throws Exception {
        NodeSpec other =
                window.get(() -> growth.draft().spec().orElseThrow().nodes().getLast());
        bench.hosts().pin(other.access(), bench.hosts().hostKey(other.access()));
        assertEquals(
                Event.Outcome.READY,
                bench.start(
                                bench.prepare(
                                        window.get(() -> growth.draft().spec().orElseThrow())),
                                Event.Mode.APPLY,
                                entry -> {},
                                line -> {})
                        .await());
        checked();
        assertEquals(Preflight.Status.OK, found().get("add.etcd"));
        window.run(growth::back);
        type("nodes.host", "192.168.5.15");
        checked();
        assertEquals(Preflight.Status.BLOCKING, found().get("add.etcd"));
        assertTrue(window.get(() -> growth.nodes().preflight().open()).stream()
                .map(Preflight.Finding::problem)
                .anyMatch(problem -> problem != null && problem.code() == ProblemCode.ADD_NODE_TAKEN));
    }

    @Test
    void firewallsThatWereLeftToHearthLetItInAndThatIsSaid() throws Exception {
        bench.homelab().set(Fault.FIREWALL_8472, true);
        window.run(() -> draft.edit(some -> some.withDecisions(some.decisions().mend(List.of("node2/net.fw"), true))));
        assertEquals(
                Event.Outcome.READY,
                bench.start(bench.prepare(draft.spec().orElseThrow()), Event.Mode.APPLY, entry -> {}, line -> {})
                        .await());
        growth = window.get(() -> new GrowthViewModel(context, main, main::field));
        growth.onStart(started::add);
        type("nodes.role", "agent");
        checked();
        assertEquals(
                List.of(),
                window.get(() -> growth.nodes().preflight().open()),
                "it does not get in yet, and that is left to Hearth already");
        window.run(growth::next);
        window.await(
                "it was looked what changes",
                () -> growth.lookedProperty().getValue().isPresent());
        assertEquals(0, growth.elsewhere());
        assertEquals(
                List.of(new Change(
                        Change.Verb.OPEN,
                        "ufw prepend allow from 192.168.5.14 to any port 8472 proto udp comment Hearth",
                        "node2")),
                growth.openings());
        assertEquals(List.of(), window.get(() -> growth.problemsProperty().getValue()));
        window.run(growth::next);
        assertEquals(
                Event.Outcome.READY,
                bench.start(started.getFirst(), Event.Mode.APPLY, entry -> {}, line -> {})
                        .await());
    }

    @Test
    void whatDriftedIsNotMendedByTheWay() throws Exception {
        var access = draft.spec().orElseThrow().nodes().getFirst().access();
        bench.hosts()
                .connect(access)
                .run(dev.hearth.node.NodeCommands.writeFile(
                        "/etc/rancher/k3s/config.yaml",
                        "0600",
                        Secret.of("# hearth-cluster: practice\nnode-name: \"node1\"\n")));
        bench.homelab()
                .apis()
                .open("192.168.5.200", bench.kubeconfigs().load(bench.kubeconfig("practice")))
                .apply(KubeVip.manifests(
                                Ipv4.of("192.168.5.200"),
                                "eth9",
                                new Releases.KubeVip("v1", "kube-vip"),
                                KubeVipSettings.DEFAULT)
                        .getLast());
        type("nodes.role", "agent");
        checked();
        window.run(() ->
                growth.nodes().preflight().accept(growth.nodes().preflight().open(), true));
        window.run(growth::next);
        window.await(
                "it was looked what changes",
                () -> growth.lookedProperty().getValue().isPresent());
        assertTrue(growth.elsewhere() > 0);
        assertEquals("DaemonSet kube-system/kube-vip-ds", growth.everywhere());
        assertEquals(
                List.of(ProblemCode.OTHERS_WOULD_CHANGE),
                window.get(() -> growth.problemsProperty().getValue().stream()
                        .map(Problem::code)
                        .toList()));
        assertFalse(window.get(growth::mayGoOn));
        window.run(growth::next);
        assertEquals(List.of(), started);
        assertEquals(3, draft.get().nodes().size());
    }
}
