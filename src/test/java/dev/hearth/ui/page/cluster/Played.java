// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hearth.adapter.store.MemorySecretStore;
import dev.hearth.domain.cluster.Checked;
import dev.hearth.domain.cluster.ClusterDraft;
import dev.hearth.domain.cluster.ClusterSpec;
import dev.hearth.domain.cluster.Health;
import dev.hearth.domain.cluster.LastLook;
import dev.hearth.domain.cluster.LocalVolume;
import dev.hearth.domain.cluster.NodeSpec;
import dev.hearth.domain.cluster.Quorum;
import dev.hearth.domain.cluster.Snapshots;
import dev.hearth.domain.platform.CertificateSource;
import dev.hearth.domain.platform.GitTarget;
import dev.hearth.domain.platform.MoreCopies;
import dev.hearth.domain.platform.PlatformSpec;
import dev.hearth.domain.platform.RecoverySpec;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.domain.release.Releases;
import dev.hearth.engine.plan.Change;
import dev.hearth.engine.plan.StepId;
import dev.hearth.engine.run.Entry;
import dev.hearth.engine.run.Event;
import dev.hearth.port.ClusterStore;
import dev.hearth.port.NodeStatus;
import dev.hearth.port.SecretStore;
import dev.hearth.port.Watching;
import dev.hearth.text.Texts;
import dev.hearth.ui.Operations;
import dev.hearth.ui.Workbench;
import dev.hearth.ui.Workbench.Prepared;
import dev.hearth.ui.draft.DraftModel;
import dev.hearth.ui.kit.FakeHosts;
import dev.hearth.ui.page.run.Story;
import dev.hearth.ui.wizard.PageContext;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** A cluster that a test plays: it tells what a look finds and what the API says, and its clock stands still. */
final class Played {
    static final PlatformSpec PLATFORM = new PlatformSpec(
            "home.example.com",
            new CertificateSource.PrivateCa(),
            new GitTarget.None(),
            new RecoverySpec("/home/me/homelab.kit.age", "USB stick", null),
            List.of(),
            false);
    Prepared prepared;
    final DraftModel draft;
    /** Looks that were begun; the last one is told by {@link #finds} and {@link #ends}. */
    final List<Consumer<Entry>> looks = new ArrayList<>();

    final List<Event.Cancel> cancels = new ArrayList<>();
    final List<Consumer<Watching.Sight>> watchers = new ArrayList<>();
    final List<Duration> waits = new ArrayList<>();
    final List<Runnable> later = new ArrayList<>();
    /** What the operations were asked for. */
    final List<String> done = new ArrayList<>();
    /** What the list of clusters is told. */
    final List<LastLook> remembered = new ArrayList<>();

    int plans;
    int asks;
    Optional<Problem> noPlan = Optional.empty();
    Health health;
    Snapshots snapshots = new Snapshots(List.of(), Map.of());
    /** On the disk of each node. */
    List<LocalVolume> volumes = List.of();

    List<MoreCopies> copies = List.of();
    final FakeHosts hosts = new FakeHosts();
    final SecretStore secrets = new MemorySecretStore(Map.of());
    /** What was kept of its runs. */
    List<Entry> past = List.of();
    /** What runs on the nodes that {@link #says} tells of. */
    String version = "v1.36.3+k3s1";

    Instant now = Story.START;
    private long seq;

    Played(int servers) {
        this(servers, null);
    }

    /** @param platform that its plan has; null for the control plane alone */
    Played(int servers, @Nullable PlatformSpec platform) {
        prepared = new Story(servers).prepared;
        ClusterSpec bare = prepared.spec();
        ClusterSpec spec = new ClusterSpec(
                bare.name(),
                bare.addresses(),
                bare.apiName(),
                bare.nodes(),
                platform,
                bare.sources(),
                bare.order(),
                bare.decisions());
        draft = new DraftModel(any -> new Checked(spec, List.of()), ClusterDraft.empty());
        health = new Health(true, new Quorum(servers), servers, Set.of(), true, Map.of());
    }

    PageContext context() {
        return new PageContext(bench(), draft, Texts.in(Locale.ENGLISH), Runnable::run, Runnable::run, () -> now);
    }

    ClusterViewModel page(double dice) {
        return new ClusterViewModel(
                context(),
                (wait, task) -> {
                    waits.add(wait);
                    later.add(task);
                    return () -> later.remove(task);
                },
                () -> dice);
    }

    @SuppressWarnings("unchecked")
    private Workbench bench() {
        Operations operations = (Operations) Proxy.newProxyInstance(
                Operations.class.getClassLoader(), new Class<?>[] {Operations.class}, (proxy, method, arguments) -> {
                    if (!method.getName().equals("health")) {
                        if (noPlan.isPresent()) {
                            throw noPlan.get().asException();
                        }
                        if (method.getName().equals("snapshots")) {
                            return snapshots;
                        }
                        if (method.getName().equals("volumes")) {
                            return volumes;
                        }
                        if (method.getName().equals("copies")) {
                            return copies;
                        }
                        done.add(method.getName()
                                + Arrays.stream(arguments)
                                        .skip(1)
                                        .map(each -> " " + (each instanceof NodeSpec node ? node.name() : each))
                                        .collect(Collectors.joining()));
                        return method.getName().equals("pushCopies")
                                ? Optional.of("abc1234")
                                : method.getReturnType() == void.class ? null : prepared;
                    }
                    asks++;
                    return health;
                });
        ClusterStore clusters = (ClusterStore) Proxy.newProxyInstance(
                ClusterStore.class.getClassLoader(),
                new Class<?>[] {ClusterStore.class},
                (proxy, method, arguments) -> {
                    assertEquals("looked", method.getName());
                    remembered.add((LastLook) arguments[1]);
                    return null;
                });
        return (Workbench) Proxy.newProxyInstance(
                Workbench.class.getClassLoader(),
                new Class<?>[] {Workbench.class},
                (proxy, method, arguments) -> switch (method.getName()) {
                    case "past" -> past;
                    case "hosts" -> hosts;
                    case "secrets" -> secrets;
                    case "prepare" -> plan((ClusterSpec) arguments[0]);
                    case "start" -> begin((Event.Mode) arguments[1], (Consumer<Entry>) arguments[2]);
                    case "watchNodes" -> watch((Consumer<Watching.Sight>) arguments[1]);
                    case "operations" -> operations;
                    case "clusters" -> clusters;
                    case "check" -> new Checked(prepared.spec(), List.of());
                    case "clock" -> (InstantSource) () -> now;
                    default -> throw new UnsupportedOperationException(method.toString());
                });
    }

    /** This Hearth has another kube-vip than the cluster. */
    void brings(String kubeVip) {
        Releases has = prepared.releases();
        prepared = new Prepared(
                prepared.spec(),
                has,
                new Releases(
                        has.k3s(), new Releases.KubeVip(kubeVip, has.kubeVip().image()), has.others()),
                prepared.plan(),
                prepared.errand());
    }

    private Prepared plan(ClusterSpec spec) throws ProblemException {
        plans++;
        if (noPlan.isPresent()) {
            throw noPlan.get().asException();
        }
        return prepared;
    }

    private Watching watch(Consumer<Watching.Sight> seen) {
        watchers.add(seen);
        return () -> watchers.remove(seen);
    }

    private Workbench.Running begin(Event.Mode mode, Consumer<Entry> listener) {
        if (mode != Event.Mode.DRY_RUN) {
            throw new AssertionError("a look changes nothing");
        }
        looks.add(listener);
        return new Workbench.Running() {
            @Override
            public void cancel(Event.Cancel how) {
                cancels.add(how);
            }

            @Override
            public Event.Outcome await() {
                return Event.Outcome.READY;
            }
        };
    }

    void tell(Event event) {
        looks.getLast().accept(new Entry(++seq, now, event));
    }

    /** Every step that is not named ends well, and so does the look. */
    void finds(Map<String, Event> others) {
        tell(new Event.RunStarted(prepared.plan().fingerprint(), Event.Mode.DRY_RUN, ids()));
        for (StepId id : ids()) {
            tell(new Event.StepProbing(id));
            tell(others.getOrDefault(id.value(), new Event.StepSatisfied(id, "as planned")));
        }
        tell(new Event.RunEnded(Event.Outcome.READY, Duration.ofSeconds(4)));
    }

    List<StepId> ids() {
        return prepared.plan().steps().stream().map(step -> step.info().id()).toList();
    }

    static Event fails(String id, Problem problem) {
        return new Event.StepFailed(StepId.of(id), problem);
    }

    static Event skips(String id, String by) {
        return new Event.StepSkipped(StepId.of(id), StepId.of(by));
    }

    static Event drifted(String id, String node) {
        return new Event.StepWouldAct(
                StepId.of(id),
                "other",
                List.of(new Change(Change.Verb.WRITE, "/etc/rancher/k3s/config.yaml", node)),
                true);
    }

    /** What the API says of the nodes: {@code True} or what else stands in their condition Ready. */
    void says(String... ready) {
        List<NodeStatus> nodes = new ArrayList<>();
        for (int i = 0; i < ready.length; i++) {
            nodes.add(new NodeStatus(
                    "node" + (i + 1),
                    Map.of("Ready", ready[i], "EtcdIsVoter", "True"),
                    List.of("192.168.5.1" + (i + 1)),
                    version,
                    Map.of("node-role.kubernetes.io/control-plane", "true")));
        }
        watchers.getLast().accept(new Watching.Sight(nodes, Optional.empty()));
    }

    void silent(Problem why) {
        watchers.getLast().accept(new Watching.Sight(List.of(), Optional.of(why)));
    }

    /** What waits is done now. */
    void timePasses(Duration time) {
        now = now.plus(time);
        List<Runnable> due = List.copyOf(later);
        later.clear();
        due.forEach(Runnable::run);
    }

    int ordinal(String id) {
        return prepared.plan().ordinal(StepId.of(id)).orElseThrow();
    }
}
