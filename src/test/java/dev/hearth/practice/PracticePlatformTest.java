// SPDX-License-Identifier: Apache-2.0
package dev.hearth.practice;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearth.domain.cluster.ClusterDraft;
import dev.hearth.domain.cluster.ClusterDrafts;
import dev.hearth.domain.cluster.ClusterSpec;
import dev.hearth.domain.cluster.NodeSpec;
import dev.hearth.domain.net.AddressRange;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.domain.secret.Secret;
import dev.hearth.domain.secret.SecretRef;
import dev.hearth.engine.exec.Engine;
import dev.hearth.engine.exec.MemoryJournal;
import dev.hearth.engine.plan.Plan;
import dev.hearth.engine.run.Event;
import dev.hearth.engine.run.Limits;
import dev.hearth.manifest.MetalLb;
import dev.hearth.manifest.SealedSecrets;
import dev.hearth.port.ClusterApi;
import dev.hearth.port.LiveObject;
import dev.hearth.port.ObjectRef;
import dev.hearth.recipe.BootstrapRecipe;
import dev.hearth.recipe.shared.Ports;
import dev.hearth.sealing.TestKeys;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What stands on the control plane, on the played homelab. */
@Timeout(120)
class PracticePlatformTest {
    private static final ObjectRef PROOF = new ObjectRef("v1", "Secret", "kube-system", "hearth-unseal-proof");

    @TempDir
    Path folder;

    private PracticeHomelab home;
    /** Another than the homelab's. */
    private @Nullable ClusterDraft draft;

    private final List<Event> events = new CopyOnWriteArrayList<>();
    private final List<String> told = new CopyOnWriteArrayList<>();

    @BeforeEach
    void open() throws Exception {
        home = new PracticeHomelab(new LeapClock(), folder, PracticeReleases.ANY);
        for (NodeSpec node : spec().nodes()) {
            home.hosts().pin(node.access(), home.hosts().hostKey(node.access()));
        }
    }

    @Test
    void sealsProvesAndKeepsTheKeyAndChangesNothingTheSecondTime() throws Exception {
        home.secrets().put(SecretRef.recoveryPassphrase(), Secret.of("canary passphrase"));
        assertEquals(Event.Outcome.READY, apply(), this::failures);
        assertTrue(
                acts().containsAll(List.of(
                        "cluster/sealing-key",
                        "cluster/sealed-secrets",
                        "cluster/unseal-proof",
                        "desktop/recovery-kit")),
                () -> acts().toString());
        List<LiveObject> keys = api().objects().list("v1", "Secret", "kube-system", SealedSecrets.KEY_SELECTOR);
        assertEquals(1, keys.size());
        assertTrue(api().objects().get(PROOF).isPresent());

        assertEquals(Event.Outcome.READY, apply(), this::failures);
        assertEquals(List.of(), acts());

        // The same run, looked through for what nobody may read in a journal or a log.
        String key = SealedSecrets.key(keys.getFirst())
                .privateKey()
                .revealText()
                .lines()
                .skip(5)
                .findFirst()
                .orElseThrow();
        String all = events + String.join("\n", told);
        for (String canary : List.of(
                "canary",
                key,
                keys.getFirst().text("data", "tls.key").orElseThrow().substring(200, 240),
                "PRIVATE KEY")) {
            assertFalse(all.contains(canary), canary);
        }

        api().apply(SealedSecrets.key(TestKeys.newer()));
        assertEquals(Event.Outcome.READY, run(Event.Mode.DRY_RUN), this::failures);
        assertTrue(
                events.stream()
                        .anyMatch(event -> event instanceof Event.StepWouldAct would
                                && would.drifted()
                                && would.why().equals("stale: sealing keys 1/2")),
                () -> events.toString());
        assertEquals(Event.Outcome.READY, apply(), this::failures);
        assertEquals(
                List.of("cluster/sealing-key", "cluster/unseal-proof", "desktop/recovery-kit"),
                acts().stream().sorted().toList());

        api().objects().delete(PROOF);
        assertEquals(Event.Outcome.READY, apply(), this::failures);
        assertTrue(api().objects().get(PROOF).isPresent());

        home.secrets().put(SecretRef.recoveryPassphrase(), Secret.of("another"));
        assertEquals(Event.Outcome.FAILED, apply());
        assertEquals(List.of(ProblemCode.KIT_PASSPHRASE_WRONG), failed());
    }

    /** The steps that need a kit come when the servers run; what is wrong with it is told before one is touched. */
    @ParameterizedTest
    @CsvSource({"canary passphrase, KIT_OF_OTHER_CLUSTER", "another, KIT_PASSPHRASE_WRONG"})
    void aKitThatIsInTheWayIsNamedBeforeAServerBegins(String passphrase, ProblemCode code) throws Exception {
        home.secrets().put(SecretRef.recoveryPassphrase(), Secret.of("canary passphrase"));
        home.kits()
                .write(
                        Path.of(spec().platform().recovery().file()),
                        Secret.of(passphrase),
                        Map.of("server-token", Secret.of("K10ab::server:x")));
        assertEquals(Event.Outcome.FAILED, apply());
        assertEquals(List.of(code), failed());
        assertEquals(
                List.of(),
                acts().stream()
                        .filter(step -> !step.startsWith("desktop/") && !step.endsWith("/prepare"))
                        .toList());
    }

    @Test
    void aKitThatCouldNotBeWrittenForWantOfAPassphraseIsNamedBeforeAServerBegins() throws Exception {
        home.secrets().put(SecretRef.recoveryPassphrase(), Secret.of(""));
        assertEquals(Event.Outcome.FAILED, apply());
        assertEquals(List.of(ProblemCode.KIT_PASSPHRASE_MISSING), failed());
        assertFalse(acts().stream().anyMatch(step -> step.startsWith("cluster/")), () -> acts().toString());
    }

    /** Who carries on the next day has entered it in another session. */
    @Test
    void aClusterWithoutItsFirstKitGoesOnOnlyWithAPassphrase() throws Exception {
        home.set(Fault.NODE_DIES, true);
        assertEquals(Event.Outcome.FAILED, apply());
        home.set(Fault.NODE_DIES, false);
        home.secrets().put(SecretRef.recoveryPassphrase(), Secret.of(""));
        assertEquals(Event.Outcome.FAILED, run(Event.Mode.DRY_RUN));
        assertEquals(List.of(ProblemCode.KIT_PASSPHRASE_MISSING), failed());
        home.secrets().put(SecretRef.recoveryPassphrase(), Secret.of("canary"));
        assertEquals(Event.Outcome.READY, apply(), this::failures);
        draft = home.draft()
                .withPlatform(
                        home.draft().platform().withRecovery(new ClusterDraft.Recovery("~/elsewhere.kit.age", "", "")));
        home.secrets().put(SecretRef.recoveryPassphrase(), Secret.of(""));
        assertEquals(Event.Outcome.READY, run(Event.Mode.DRY_RUN), "another computer looks, and has no kit");
    }

    @Test
    void aFullDiskIsNamedAndMended() throws Exception {
        home.set(Fault.KIT_UNWRITABLE, true);
        assertEquals(Event.Outcome.FAILED, apply());
        assertEquals(List.of(ProblemCode.KIT_UNWRITABLE), failed());
        home.set(Fault.KIT_UNWRITABLE, false);
        assertEquals(Event.Outcome.READY, apply(), this::failures);
    }

    @Test
    void aRegistryThatRefusesIsNamedWhileItWaitsAndWhenPatienceIsOver() throws Exception {
        home.set(Fault.REGISTRY_LIMIT, true);
        assertEquals(Event.Outcome.FAILED, apply());
        assertEquals(List.of(ProblemCode.IMAGE_RATE_LIMITED), failed());
        List<ProblemCode> shown = events.stream()
                .filter(event -> event instanceof Event.StepVerifying waits && waits.suspect() != null)
                .map(event -> Objects.requireNonNull(((Event.StepVerifying) event).suspect())
                        .code())
                .distinct()
                .toList();
        assertEquals(List.of(ProblemCode.IMAGE_RATE_LIMITED), shown, "long before the step fails");
        home.set(Fault.REGISTRY_LIMIT, false);
        assertEquals(Event.Outcome.READY, apply(), this::failures);
        home.set(Fault.REGISTRY_LIMIT, true);
        assertEquals(Event.Outcome.READY, apply(), "the image is on the nodes by now");
        assertEquals(List.of(), acts());
    }

    @Test
    void aWaitForPodsDoesNotNameOneObjectAndAnswerForAnother() throws Exception {
        assertEquals(Event.Outcome.READY, apply(), this::failures);
        String workload = "(Deployment|StatefulSet|DaemonSet) \\S+";
        List<Event.StepVerifying> waits = events.stream()
                .filter(Event.StepVerifying.class::isInstance)
                .map(Event.StepVerifying.class::cast)
                .filter(wait -> wait.answer().matches(workload + " \\d+/\\d+ .*"))
                .toList();
        assertTrue(
                waits.stream()
                        .map(wait -> wait.step().value())
                        .toList()
                        .containsAll(List.of("cluster/cert-manager", "cluster/metallb", "cluster/argo-cd")),
                waits::toString);
        assertEquals(
                List.of(),
                waits.stream()
                        .filter(wait -> wait.polled().matches(workload)
                                && !wait.answer().startsWith(wait.polled() + " "))
                        .map(wait -> wait.polled() + ": " + wait.answer())
                        .distinct()
                        .toList());
    }

    /**
     * MetalLB refuses pools that have an address in common, and on the way each new one would have one in common with
     * an old one.
     */
    @ParameterizedTest
    @CsvSource({"192.168.5.201-192.168.5.220, 192.168.5.210", "192.168.5.211-192.168.5.230, 192.168.5.211"})
    void addressesMoveWithinThePoolAndWithIt(String pool, String traefik) throws Exception {
        assertEquals(Event.Outcome.READY, apply(), this::failures);
        ClusterDraft.Network network = home.draft().network();
        assertEquals("192.168.5.201", spec().addresses().traefik().toString());
        draft = home.draft()
                .withNetwork(new ClusterDraft.Network(
                        network.subnet(),
                        network.gateway(),
                        network.dns(),
                        network.dhcp(),
                        network.vip(),
                        pool,
                        traefik,
                        network.apiName()));
        assertEquals(Event.Outcome.READY, apply(), this::failures);
        List<LiveObject> pools = api().objects().list("metallb.io/v1beta1", "IPAddressPool", "", "");
        assertEquals(2, pools.size(), "the trial is not kept");
        assertEquals(
                Map.of(
                        "traefik",
                        List.of(AddressRange.of(traefik)),
                        "lan",
                        AddressRange.of(pool).minus(AddressRange.of(traefik))),
                pools.stream()
                        .collect(Collectors.toMap(each -> each.ref().name(), each -> MetalLb.ranges(each.content()))));
        assertEquals(Event.Outcome.READY, apply(), this::failures);
        assertEquals(List.of(), acts());
    }

    private ClusterApi api() throws Exception {
        return home.apis().open("192.168.5.200", home.kubeconfigs().load(folder.resolve("kubeconfig")));
    }

    private ClusterSpec spec() {
        ClusterDraft wanted = Objects.requireNonNullElseGet(draft, home::draft);
        return Objects.requireNonNull(
                ClusterDrafts.check(wanted).spec(),
                () -> ClusterDrafts.check(wanted).problems().toString());
    }

    private Event.Outcome apply() throws Exception {
        return run(Event.Mode.APPLY);
    }

    private Event.Outcome run(Event.Mode mode) throws Exception {
        events.clear();
        Ports ports = new Ports(
                home.hosts(),
                home.apis(),
                home.artifacts(),
                home.network(),
                home.kubeconfigs(),
                folder.resolve("kubeconfig"));
        Plan plan = BootstrapRecipe.plan(spec(), PracticeReleases.ANY, ports, PracticeReleases.outside(home, folder));
        return new Engine(home.clock(), Limits.usual())
                .start(
                        plan,
                        mode,
                        new MemoryJournal(),
                        entry -> events.add(entry.event()),
                        line -> told.add(line.text()))
                .await();
    }

    private List<String> acts() {
        return events.stream()
                .filter(Event.StepActing.class::isInstance)
                .map(event -> ((Event.StepActing) event).step().value())
                .toList();
    }

    private List<ProblemCode> failed() {
        return events.stream()
                .filter(Event.StepFailed.class::isInstance)
                .map(event -> ((Event.StepFailed) event).problem().code())
                .toList();
    }

    private String failures() {
        return events.stream()
                .filter(Event.StepFailed.class::isInstance)
                .toList()
                .toString();
    }
}
