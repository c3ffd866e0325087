// SPDX-License-Identifier: Apache-2.0
package dev.hearth.practice;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearth.domain.cluster.ClusterDraft;
import dev.hearth.domain.cluster.ClusterDrafts;
import dev.hearth.domain.cluster.ClusterSpec;
import dev.hearth.domain.cluster.Health;
import dev.hearth.domain.cluster.NodeSpec;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.domain.secret.Secret;
import dev.hearth.domain.secret.SecretRef;
import dev.hearth.engine.exec.Engine;
import dev.hearth.engine.exec.MemoryJournal;
import dev.hearth.engine.plan.Change;
import dev.hearth.engine.plan.Edge;
import dev.hearth.engine.plan.Plan;
import dev.hearth.engine.run.Event;
import dev.hearth.engine.run.Limits;
import dev.hearth.manifest.AcmeIssuers;
import dev.hearth.manifest.CertManager;
import dev.hearth.manifest.Documents;
import dev.hearth.manifest.PrivateAuthority;
import dev.hearth.manifest.Traefik;
import dev.hearth.node.NodeCommands;
import dev.hearth.port.ClusterApi;
import dev.hearth.port.ClusterObjects;
import dev.hearth.port.ObjectRef;
import dev.hearth.recipe.BootstrapRecipe;
import dev.hearth.recipe.health.HealthLook;
import dev.hearth.recipe.shared.PlatformIds;
import dev.hearth.recipe.shared.Ports;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Certificates on the played homelab, by the real recipe and engine: from a CA of its own, and by DNS-01. */
@Timeout(180)
class PracticeCertificatesTest {
    @TempDir
    Path folder;

    /** The folder of the cluster on the computer that is sat at. */
    private Path computer;

    private PracticeHomelab home;
    private final List<Event> events = new CopyOnWriteArrayList<>();

    @BeforeEach
    void open() throws Exception {
        computer = folder;
        home = new PracticeHomelab(new LeapClock(), folder, PracticeReleases.ANY);
        for (NodeSpec node : spec(privately()).nodes()) {
            home.hosts().pin(node.access(), home.hosts().hostKey(node.access()));
        }
        home.secrets().put(SecretRef.dnsCredential(), Secret.of("practice-credential"));
    }

    @Test
    void aPrivateAuthorityNeedsNobodyAndFromItToAcmeTheWayIsByStaging() throws Exception {
        assertEquals(Event.Outcome.READY, apply(privately()), this::failures);
        assertEquals(PrivateAuthority.ISSUER.name(), issuer());
        assertEquals(Event.Outcome.READY, apply(privately()), this::failures);
        assertEquals(List.of(), acts());

        assertEquals(Event.Outcome.READY, apply(byRoute53()), this::failures);
        assertEquals(AcmeIssuers.PRODUCTION.name(), issuer());
        List<String> done = events.stream()
                .filter(Event.StepDone.class::isInstance)
                .map(event -> ((Event.StepDone) event).step().value())
                .toList();
        assertTrue(
                done.indexOf("cluster/staging-certificate") >= 0
                        && done.indexOf("cluster/staging-certificate") < done.indexOf("cluster/certificate"),
                done.toString());
        assertTrue(
                answers("cluster/certificate").stream()
                        .anyMatch(
                                answer -> answer.contains("presented=true: Waiting for DNS-01 challenge propagation")),
                () -> answers("cluster/certificate").toString());

        assertEquals(Event.Outcome.READY, apply(byRoute53()), this::failures);
        assertEquals(List.of(), acts(), "sealing is random, and still nothing changes");

        assertEquals(Event.Outcome.READY, apply(byCloudflare()), this::failures);
        assertTrue(
                acts().containsAll(List.of(
                        "desktop/dns-rehearsal",
                        "cluster/dns-credential",
                        "cluster/staging-certificate",
                        "cluster/certificate")),
                () -> acts().toString());
        assertTrue(
                answers("cluster/staging-certificate").stream().anyMatch(answer -> answer.contains("Challenge")),
                "another way is proved anew");
        assertTrue(
                answers("cluster/certificate").stream().noneMatch(answer -> answer.contains("Challenge")),
                "what is valid is kept");
    }

    @Test
    void aLimitIsNamedWithItsEndAndLiftingItGoesOn() throws Exception {
        home.set(Fault.ACME_RATE_LIMIT, true);
        assertEquals(Event.Outcome.FAILED, apply(byRoute53()));
        assertEquals(
                List.of(ProblemCode.ACME_RATE_LIMITED),
                problems().stream().map(Problem::code).toList());
        assertTrue(
                String.valueOf(problems().getFirst().args().get("until")).endsWith(" UTC"),
                problems().toString());
        assertTrue(objects()
                .get(CertManager.STAGING)
                .orElseThrow()
                .condition("Ready")
                .orElseThrow()
                .isTrue());

        assertTrue(
                events.stream()
                        .anyMatch(event -> event instanceof Event.StepDone done
                                && done.step().value().equals("cluster/argo-cd-page")),
                "a page is there without it");

        assertEquals(Event.Outcome.FAILED, apply(byRoute53()), "asked again, refused again");
        home.set(Fault.ACME_RATE_LIMIT, false);
        assertEquals(Event.Outcome.READY, apply(byRoute53()), this::failures);
        assertEquals(List.of("cluster/certificate"), acts().subList(0, 1));
    }

    @Test
    void whereTheLimitIsReachedTheKitOfAnOlderClusterHasTheCertificate() throws Exception {
        assertEquals(Event.Outcome.READY, apply(byRoute53()), this::failures);
        Path own = Path.of(
                Objects.requireNonNull(spec(byRoute53()).platform()).recovery().file());
        Map<String, Secret> kit = home.kits()
                .read(own, home.secrets().find(SecretRef.recoveryPassphrase()).orElseThrow())
                .orElseThrow();
        String certificate = objects()
                .get(Traefik.CERTIFICATE)
                .orElseThrow()
                .text("data", "tls.crt")
                .orElseThrow();

        open();
        home.set(Fault.ACME_RATE_LIMIT, true);
        assertEquals(Event.Outcome.FAILED, apply(byRoute53()));
        home.kits().write(Path.of("/media/stick/old.kit.age"), Secret.of("old"), kit);
        home.secrets().put(SecretRef.restorePassphrase(), Secret.of("old"));
        assertEquals(Event.Outcome.READY, apply(restoring()), this::failures);
        assertEquals(
                certificate,
                objects()
                        .get(Traefik.CERTIFICATE)
                        .orElseThrow()
                        .text("data", "tls.crt")
                        .orElseThrow());
    }

    @Test
    void aWebhookThatIsSomethingElseStopsBeforeAnIssuer() throws Exception {
        home.set(Fault.WRONG_WEBHOOK, true);
        assertEquals(Event.Outcome.FAILED, apply(privately()));
        assertEquals(
                List.of(ProblemCode.STEP_TIMEOUT),
                problems().stream().map(Problem::code).toList());
        assertEquals(
                "cluster/cert-manager-webhook", problems().getFirst().args().get("step"));
        assertTrue(objects().get(PrivateAuthority.ISSUER).isEmpty());
        home.set(Fault.WRONG_WEBHOOK, false);
        assertEquals(Event.Outcome.READY, apply(privately()), this::failures);
    }

    /** Four stories of one cluster that is up: to build it takes longer than all of them. */
    @Test
    void whatIsThereIsKeptWhatIsGoneComesBackAloneAndALostCredentialIsNamed() throws Exception {
        assertEquals(Event.Outcome.READY, apply(byRoute53()), this::failures);
        eachObjectThatIsDeletedComesBackAlone();
        anotherComputerRehearsesOnlyWhatIsNew();
        whereTheCredentialIsForgottenWhatIsThereIsKeptAndWhatIsGoneIsAskedFor();
        home.secrets().put(SecretRef.dnsCredential(), Secret.of("practice-credential"));
        assertEquals(Event.Outcome.READY, apply(byRoute53()), this::failures);
        aCredentialThatLostItsRightsIsNamedBeforeProductionIsAsked();
    }

    private void eachObjectThatIsDeletedComesBackAlone() throws Exception {
        for (ObjectRef gone : List.of(
                AcmeIssuers.PRODUCTION,
                CertManager.STAGING,
                new ObjectRef("bitnami.com/v1alpha1", "SealedSecret", "cert-manager", "dns-credential"))) {
            objects().delete(gone);
            assertEquals(Event.Outcome.READY, apply(byRoute53()), this::failures);
            assertEquals(
                    1,
                    acts().stream()
                            .filter(step -> !step.startsWith("desktop/recovery"))
                            .count(),
                    () -> gone + ": " + acts());
            assertTrue(objects().get(gone).isPresent(), gone.toString());
        }
    }

    private void anotherComputerRehearsesOnlyWhatIsNew() throws Exception {
        computer = folder.resolve("another");
        home.secrets().forget(SecretRef.dnsCredential());
        assertEquals(Event.Outcome.READY, apply(byRoute53()), this::failures);
        assertTrue(
                acts().stream()
                        .allMatch(step -> step.equals("desktop/kubeconfig") || step.startsWith("desktop/recovery")),
                () -> acts().toString());
        for (ClusterDraft other : List.of(
                byCloudflare(),
                with(new ClusterDraft.Certificates(
                        "home.example.com",
                        "",
                        "route53",
                        new ClusterDraft.Route53("AKIAIOSFODNN7ANOTHER", "", ""),
                        ClusterDraft.Rfc2136.empty())),
                with(new ClusterDraft.Certificates(
                        "other.example.com",
                        "",
                        "route53",
                        new ClusterDraft.Route53("AKIAIOSFODNN7EXAMPLE", "", ""),
                        ClusterDraft.Rfc2136.empty())))) {
            run(other, Event.Mode.DRY_RUN);
            assertTrue(
                    problems().stream().map(Problem::code).anyMatch(ProblemCode.DNS_CREDENTIAL_MISSING::equals),
                    () -> problems().toString());
        }
        home.secrets().put(SecretRef.dnsCredential(), Secret.of("another-credential"));
        run(byRoute53(), Event.Mode.DRY_RUN);
        assertTrue(
                events.stream()
                        .anyMatch(event -> event instanceof Event.StepWouldAct would
                                && would.step().value().equals("desktop/dns-rehearsal")),
                events::toString);
        computer = folder;
    }

    private void aCredentialThatLostItsRightsIsNamedBeforeProductionIsAsked() throws Exception {
        objects().delete(CertManager.STAGING_SECRET);
        objects().delete(CertManager.STAGING);
        home.set(Fault.DNS_KEY_READ_ONLY, true);
        assertEquals(Event.Outcome.FAILED, apply(byRoute53()));
        assertEquals(
                List.of(ProblemCode.DNS_CREDENTIAL_FORBIDDEN),
                problems().stream().map(Problem::code).toList());
        assertTrue(acts().stream().noneMatch("cluster/certificate"::equals), () -> acts().toString());
        home.set(Fault.DNS_KEY_READ_ONLY, false);
        assertEquals(Event.Outcome.READY, apply(byRoute53()), this::failures);
    }

    private void whereTheCredentialIsForgottenWhatIsThereIsKeptAndWhatIsGoneIsAskedFor() throws Exception {
        home.secrets().forget(SecretRef.dnsCredential());
        assertEquals(Event.Outcome.READY, apply(byRoute53()), this::failures);
        assertEquals(List.of(), acts());

        objects().delete(new ObjectRef("bitnami.com/v1alpha1", "SealedSecret", "cert-manager", "dns-credential"));
        assertEquals(Event.Outcome.FAILED, apply(byRoute53()));
        assertEquals(
                List.of(ProblemCode.DNS_CREDENTIAL_MISSING),
                problems().stream().map(Problem::code).toList());
    }

    @Test
    void whatAnotherWayNeedsGoesWithItButNeverWhatTheOwnerMade() throws Exception {
        assertEquals(Event.Outcome.READY, apply(byRoute53()), this::failures);
        assertEquals(Event.Outcome.READY, apply(privately()), this::failures);
        Event.StepActing leaves = events.stream()
                .filter(event -> event instanceof Event.StepActing act
                        && act.step().value().equals("cluster/left-behind"))
                .map(Event.StepActing.class::cast)
                .findFirst()
                .orElseThrow();
        assertEquals(
                AcmeIssuers.OBJECTS.stream()
                        .map(ref -> new Change(Change.Verb.REMOVE, ref.toString(), "cluster"))
                        .toList(),
                leaves.changes(),
                "listed ahead");
        for (ObjectRef gone : AcmeIssuers.OBJECTS) {
            assertTrue(objects().get(gone).isEmpty(), gone.toString());
        }
        assertEquals(PrivateAuthority.ISSUER.name(), issuer());
        assertEquals(Event.Outcome.READY, apply(privately()), this::failures);
        assertEquals(List.of(), acts());

        // A certificate of the owner's asks for the CA, which a way back to ACME would leave behind.
        ObjectRef own = new ObjectRef(CertManager.API, "Certificate", "default", "nas");
        api().apply(Documents.manifest(Map.of(
                "apiVersion",
                own.apiVersion(),
                "kind",
                own.kind(),
                "metadata",
                Map.of("name", own.name(), "namespace", own.namespace()),
                "spec",
                Map.of(
                        "secretName",
                        "nas-tls",
                        "issuerRef",
                        Map.of("kind", "ClusterIssuer", "name", PrivateAuthority.ISSUER.name())))));
        assertEquals(Event.Outcome.READY, apply(byRoute53()), this::failures);
        assertTrue(objects().get(own).isPresent());
        assertTrue(objects().get(PrivateAuthority.ISSUER).isPresent(), "somebody asks for it");
        assertTrue(objects().get(PrivateAuthority.ROOT).isEmpty());
    }

    /** cert-manager calls a certificate Ready until the day it ends, however long it has failed to renew it. */
    @Test
    void aRenewalThatIsStuckIsADriftWithItsCauseAndGoesOnWhenThatIsMended() throws Exception {
        assertEquals(Event.Outcome.READY, apply(byRoute53()), this::failures);
        home.clock().sleep(Duration.ofDays(61));
        assertEquals(Event.Outcome.READY, apply(byRoute53()), this::failures);
        assertEquals(List.of(), acts(), "cert-manager has renewed it by itself");

        home.set(Fault.DNS_KEY_READ_ONLY, true);
        home.clock().sleep(Duration.ofDays(61));
        Health health =
                HealthLook.alone(spec(byRoute53()), ports(), home.clock().now());
        assertTrue(health.ending().containsKey(Health.Certificate.PAGES), health::toString);
        assertEquals(Health.Level.DEGRADED, health.level(true));
        run(byRoute53(), Event.Mode.DRY_RUN);
        List<Event.StepWouldAct> drifted = events.stream()
                .filter(Event.StepWouldAct.class::isInstance)
                .map(Event.StepWouldAct.class::cast)
                .toList();
        assertEquals(
                List.of("cluster/staging-certificate", "cluster/certificate"),
                drifted.stream().map(event -> event.step().value()).toList());
        assertTrue(
                drifted.stream()
                        .allMatch(event ->
                                event.drifted() && event.why().contains("not renewed: dns-credential-forbidden, ")),
                drifted::toString);

        assertEquals(Event.Outcome.FAILED, apply(byRoute53()));
        assertEquals(
                List.of(ProblemCode.DNS_CREDENTIAL_FORBIDDEN),
                problems().stream().map(Problem::code).toList());
        assertTrue(objects().get(Traefik.CERTIFICATE).isPresent(), "what is valid is served on");
        home.set(Fault.DNS_KEY_READ_ONLY, false);
        assertEquals(Event.Outcome.READY, apply(byRoute53()), this::failures);
        assertEquals(Event.Outcome.READY, apply(byRoute53()), this::failures);
        assertEquals(List.of(), acts());
    }

    @Test
    void accountsOfAKitComeBackBeforeAnyIssuer() throws Exception {
        Plan plan = BootstrapRecipe.plan(
                spec(restoring()), PracticeReleases.ANY, ports(), PracticeReleases.outside(home, computer));
        assertTrue(plan.info(plan.ordinal(PlatformIds.STAGING_CERTIFICATE).orElseThrow())
                .edges()
                .contains(Edge.hard(PlatformIds.ACME_ACCOUNTS, "account")));
    }

    private ClusterDraft privately() {
        return home.draft();
    }

    private ClusterDraft byRoute53() {
        return with(new ClusterDraft.Certificates(
                "home.example.com",
                "",
                "route53",
                new ClusterDraft.Route53("AKIAIOSFODNN7EXAMPLE", "", ""),
                ClusterDraft.Rfc2136.empty()));
    }

    private ClusterDraft restoring() {
        ClusterDraft.Platform platform = byRoute53().platform();
        return home.draft()
                .withPlatform(platform.withRecovery(
                        new ClusterDraft.Recovery(platform.recovery().file(), "", "/media/stick/old.kit.age")));
    }

    private ClusterDraft byCloudflare() {
        return with(new ClusterDraft.Certificates(
                "home.example.com", "", "cloudflare", ClusterDraft.Route53.empty(), ClusterDraft.Rfc2136.empty()));
    }

    private ClusterDraft with(ClusterDraft.Certificates certificates) {
        return home.draft().withPlatform(home.draft().platform().withCertificates(certificates));
    }

    private static ClusterSpec spec(ClusterDraft draft) {
        return Objects.requireNonNull(
                ClusterDrafts.check(draft).spec(),
                () -> ClusterDrafts.check(draft).problems().toString());
    }

    private Event.Outcome apply(ClusterDraft draft) throws Exception {
        return run(draft, Event.Mode.APPLY);
    }

    private Event.Outcome run(ClusterDraft draft, Event.Mode mode) throws Exception {
        events.clear();
        Plan plan = BootstrapRecipe.plan(
                spec(draft), PracticeReleases.ANY, ports(), PracticeReleases.outside(home, computer));
        return new Engine(home.clock(), Limits.usual())
                .start(plan, mode, new MemoryJournal(), entry -> events.add(entry.event()), line -> {})
                .await();
    }

    private Ports ports() {
        return new Ports(
                home.hosts(),
                home.apis(),
                home.artifacts(),
                home.network(),
                home.kubeconfigs(),
                computer.resolve("kubeconfig"));
    }

    private ClusterObjects objects() throws Exception {
        return api().objects();
    }

    private ClusterApi api() throws Exception {
        NodeSpec node = spec(privately()).nodes().getFirst();
        Secret kubeconfig = Secret.of(home.hosts()
                .connect(node.access())
                .run(NodeCommands.readFile("/etc/rancher/k3s/k3s.yaml"))
                .stdout());
        return home.apis().open("192.168.5.200", kubeconfig);
    }

    private String issuer() throws Exception {
        return objects()
                .get(Traefik.CERTIFICATE)
                .orElseThrow()
                .texts("metadata", "annotations")
                .get("cert-manager.io/issuer-name");
    }

    private List<String> acts() {
        return events.stream()
                .filter(Event.StepActing.class::isInstance)
                .map(event -> ((Event.StepActing) event).step().value())
                .toList();
    }

    private List<String> answers(String step) {
        return events.stream()
                .filter(Event.StepVerifying.class::isInstance)
                .map(Event.StepVerifying.class::cast)
                .filter(event -> event.step().value().equals(step))
                .map(Event.StepVerifying::answer)
                .toList();
    }

    private List<Problem> problems() {
        return events.stream()
                .filter(Event.StepFailed.class::isInstance)
                .map(event -> ((Event.StepFailed) event).problem())
                .toList();
    }

    private String failures() {
        return events.stream()
                .filter(Event.StepFailed.class::isInstance)
                .toList()
                .toString();
    }
}
