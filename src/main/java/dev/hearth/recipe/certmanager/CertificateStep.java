// SPDX-License-Identifier: Apache-2.0
package dev.hearth.recipe.certmanager;

import dev.hearth.domain.cluster.ClusterSpec;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.engine.plan.Change;
import dev.hearth.engine.plan.Probe;
import dev.hearth.engine.plan.Step;
import dev.hearth.engine.plan.StepContext;
import dev.hearth.engine.plan.StepInfo;
import dev.hearth.manifest.AcmeIssuers;
import dev.hearth.port.ClusterApi;
import dev.hearth.port.ClusterObjects;
import dev.hearth.port.LiveObject;
import dev.hearth.port.Manifest;
import dev.hearth.port.ObjectRef;
import dev.hearth.recipe.script.Script;
import dev.hearth.recipe.script.Scripted;
import dev.hearth.recipe.shared.ApplyStep;
import dev.hearth.recipe.shared.InGit;
import dev.hearth.recipe.shared.Ports;
import dev.hearth.recipe.shared.Renewal;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * An issuer and a certificate of it. What is valid stays as it is, whoever asked for it: ACME servers count. What has
 * failed begins anew when it is asked for again, because cert-manager itself waits for an hour and more after a
 * failure. That holds for a renewal too: the certificate stays Ready until its end, and its Secret is served on while
 * the next one is asked for.
 */
final class CertificateStep implements Step, InGit, Scripted {
    private final ApplyStep objects;
    private final Wanted wanted;
    private final ClusterSpec spec;
    private final Ports ports;

    CertificateStep(StepInfo info, Wanted wanted, ClusterSpec spec, Ports ports) {
        this.objects = new ApplyStep(
                info,
                context -> wanted.manifests(),
                (api, context) -> missing(wanted, api.objects(), context.acted(), context.now()),
                spec,
                ports);
        this.wanted = wanted;
        this.spec = spec;
        this.ports = ports;
    }

    @Override
    public StepInfo info() {
        return objects.info();
    }

    @Override
    public List<Change> foreseen() {
        return wanted.manifests().stream()
                .map(manifest -> new Change(Change.Verb.CREATE, manifest.ref().toString(), "cluster"))
                .toList();
    }

    @Override
    public List<Manifest> manifests(StepContext context) {
        return wanted.manifests();
    }

    @Override
    public Probe probe(StepContext context) throws ProblemException, InterruptedException {
        Probe found = objects.probe(context);
        if (!(found instanceof Probe.Satisfied)) {
            return found;
        }
        ClusterObjects live = api(context).objects();
        Optional<LiveObject> certificate = live.get(wanted.certificate());
        if (certificate.isEmpty()) {
            return found;
        }
        String evidence = wanted.evidence(certificate.get());
        // where its owner removed it from Git alone, nothing here could begin it anew
        if (Renewal.missed(certificate.get(), context.now()).isEmpty()
                || objects.removed(context).contains(wanted.certificate())) {
            return Probe.satisfied(evidence);
        }
        Issuance issuance = Issuance.of(certificate.get(), live);
        Optional<Problem> cause =
                issuance.failure().flatMap(words -> wanted.refusals().flatMap(refusals -> refusals.of(words)));
        return new Probe.Drifted(
                evidence + ", not renewed: "
                        + cause.map(problem -> problem.code().id() + ", ").orElse("")
                        + issuance.failure().orElseGet(issuance::words),
                List.of(new Change(Change.Verb.CREATE, wanted.certificate().toString(), "cluster")));
    }

    @Override
    public void script(Script script) throws ProblemException, InterruptedException {
        objects.script(script);
        ObjectRef certificate = wanted.certificate();
        script.call(
                "ready",
                script.patience().toSeconds(),
                certificate.namespace(),
                "certificates.cert-manager.io/" + certificate.name());
    }

    @Override
    public void act(StepContext context) throws ProblemException, InterruptedException {
        ClusterObjects live = api(context).objects();
        // what its owner removed from Git alone would not be made again
        Set<ObjectRef> kept = objects.removed(context);
        Optional<String> refused = live.get(wanted.issuer())
                .flatMap(found -> found.condition("Ready"))
                .filter(ready -> ready.reason().startsWith("Err"))
                .map(LiveObject.Condition::message);
        Optional<LiveObject> certificate =
                live.get(wanted.certificate()).filter(found -> !kept.contains(wanted.certificate()));
        boolean otherWay = certificate.filter(wanted::provesAnotherWay).isPresent();
        if (otherWay) {
            live.delete(wanted.secret());
        }
        Optional<Issuance> issuance =
                certificate.isPresent() ? Optional.of(Issuance.of(certificate.get(), live)) : Optional.empty();
        boolean failed = issuance.flatMap(Issuance::failure).isPresent()
                && missing(wanted, live, false, context.now()).isPresent();
        boolean missed = certificate
                        .flatMap(found -> Renewal.missed(found, context.now()))
                        .isPresent()
                && issuance.filter(some -> some.goesOn(context.now())).isEmpty();
        Optional<String> ofAccount = refused.or(
                        () -> failed || missed ? issuance.flatMap(Issuance::failure) : Optional.empty())
                .filter(this::ofTheAccount);
        if ((refused.isPresent() || ofAccount.isPresent()) && !kept.contains(wanted.issuer())) {
            context.log("begin anew with " + wanted.issuer());
            live.delete(wanted.issuer());
            if (ofAccount.filter(Refusals::ofDeadAccount).isPresent()) {
                // cert-manager registers with the key that it finds
                context.log("delete " + AcmeIssuers.account(wanted.issuer()));
                live.delete(AcmeIssuers.account(wanted.issuer()));
            }
        }
        // to delete its request alone would not do: cert-manager counts the hours from the failure that the
        // certificate's status has
        if (otherWay || failed || missed) {
            context.log("begin anew with " + wanted.certificate());
            live.delete(wanted.certificate());
        }
        EndingChallenges.hurry(wanted, live, context);
        objects.act(context);
        AbandonedChallenges.end(wanted, live, context);
    }

    private boolean ofTheAccount(String words) {
        return wanted.refusals()
                .flatMap(refusals -> refusals.of(words))
                .filter(problem -> problem.code() == ProblemCode.ACME_ACCOUNT)
                .isPresent();
    }

    private ClusterApi api(StepContext context) throws ProblemException {
        return ports.atVip(spec, context);
    }

    /**
     * What is missing, in cert-manager's own terms.
     *
     * @param strict whether a refusal is one of this run, and so a problem; one from before ends with acting
     */
    private static Optional<String> missing(Wanted wanted, ClusterObjects objects, boolean strict, Instant now)
            throws ProblemException, InterruptedException {
        Optional<LiveObject> issuer = objects.get(wanted.issuer());
        Optional<LiveObject.Condition> registered = issuer.flatMap(found -> found.condition("Ready"));
        if (issuer.isEmpty() || !current(issuer.get(), registered)) {
            if (strict
                    && registered.isPresent()
                    && registered.get().observedGeneration() >= issuer.get().generation()) {
                refuse(wanted.refusals()
                        .flatMap(refusals -> refusals.of(registered.get().message())));
            }
            return Optional.of(wanted.issuer() + " "
                    + registered.map(LiveObject.Condition::toString).orElse("Ready=Unknown"));
        }
        Optional<LiveObject> certificate = objects.get(wanted.certificate());
        if (certificate.isEmpty()) {
            return Optional.of(wanted.certificate() + " absent");
        }
        if (current(certificate.get(), certificate.get().condition("Ready"))
                && (!strict || Renewal.missed(certificate.get(), now).isEmpty())) {
            boolean issued = objects.get(wanted.secret()).filter(wanted::issued).isPresent();
            return issued ? Optional.empty() : Optional.of(wanted.secret() + " of another issuer");
        }
        Issuance issuance = Issuance.of(certificate.get(), objects);
        Optional<String> failure = issuance.failure();
        if (strict && failure.isPresent()) {
            refuse(wanted.refusals()
                    .flatMap(refusals -> issuance.over()
                            ? Optional.of(refusals.ended(wanted.certificate().toString(), failure.get()))
                            : refusals.of(failure.get())));
        }
        return Optional.of(issuance.words());
    }

    private static void refuse(Optional<Problem> problem) throws ProblemException {
        if (problem.isPresent()) {
            throw problem.get().asException();
        }
    }

    /** Whether it is true for the object as it is now. */
    private static boolean current(LiveObject object, Optional<LiveObject.Condition> condition) {
        return condition
                .filter(LiveObject.Condition::isTrue)
                .filter(found -> found.observedGeneration() >= object.generation())
                .isPresent();
    }
}
