// SPDX-License-Identifier: Apache-2.0
package dev.hearth.recipe.certmanager;

import dev.hearth.domain.cluster.ClusterSpec;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.domain.secret.SecretRef;
import dev.hearth.engine.plan.Change;
import dev.hearth.engine.plan.Probe;
import dev.hearth.engine.plan.Step;
import dev.hearth.engine.plan.StepContext;
import dev.hearth.engine.plan.StepInfo;
import dev.hearth.manifest.CertManager;
import dev.hearth.manifest.PrivateAuthority;
import dev.hearth.manifest.Traefik;
import dev.hearth.port.ClusterApi;
import dev.hearth.port.Manifest;
import dev.hearth.port.ObjectRef;
import dev.hearth.recipe.shared.Kit;
import dev.hearth.recipe.shared.Ports;
import dev.hearth.recipe.shared.Safe;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Brings back what issuers sign with from the kit that the plan names, before there are issuers, and the certificate:
 * cert-manager goes on with what it finds in their Secrets. It makes a new account or CA only where there is none, and
 * asks for a certificate only where that one has ended or is for other names.
 */
final class AccountsStep implements Step {
    private final StepInfo info;
    private final ObjectRef issuer;
    private final Path kit;
    private final ClusterSpec spec;
    private final Ports ports;
    private final Safe safe;

    /** @param issuer of the certificate that the pages show */
    AccountsStep(StepInfo info, ObjectRef issuer, Path kit, ClusterSpec spec, Ports ports, Safe safe) {
        this.info = info;
        this.issuer = issuer;
        this.kit = kit;
        this.spec = spec;
        this.ports = ports;
        this.safe = safe;
    }

    @Override
    public StepInfo info() {
        return info;
    }

    @Override
    public List<Change> foreseen() {
        return List.of(new Change(Change.Verb.CREATE, "Secret " + CertManager.NAMESPACE + "/*", "cluster"));
    }

    @Override
    public Probe probe(StepContext context) throws ProblemException, InterruptedException {
        List<Manifest> lacking = lacking(ports.atVip(spec, context));
        return lacking.isEmpty()
                ? Probe.satisfied("0 objects of the kit absent")
                : new Probe.Needed(
                        lacking.size() + " objects of the kit absent",
                        lacking.stream()
                                .map(each -> new Change(
                                        Change.Verb.CREATE, each.ref().toString(), "cluster"))
                                .toList());
    }

    @Override
    public void act(StepContext context) throws ProblemException, InterruptedException {
        ClusterApi api = ports.atVip(spec, context);
        for (Manifest each : lacking(api)) {
            context.log("apply " + each.ref());
            api.apply(each);
        }
    }

    /**
     * Once there is an issuer, it has its Secret; and with a certificate too, the kit may be gone and its passphrase
     * forgotten.
     */
    private List<Manifest> lacking(ClusterApi api) throws ProblemException, InterruptedException {
        boolean registered = api.objects().get(issuer).isPresent();
        // a CA at hand signs another one at once
        boolean certified = issuer.equals(PrivateAuthority.ISSUER)
                || api.objects().get(Traefik.CERTIFICATE).isPresent();
        if ((registered && certified)
                || safe.secrets().find(SecretRef.restorePassphrase()).isEmpty()) {
            return List.of();
        }
        Optional<Kit> opened = Kit.open(kit, SecretRef.restorePassphrase(), safe);
        List<Manifest> kept = new ArrayList<>();
        if (opened.isPresent() && !registered) {
            // those of the owner's own issuers belong into namespaces that are not there yet
            opened.get().manifests(Kit.ISSUERS).stream()
                    .filter(account -> account.ref().namespace().equals(CertManager.NAMESPACE))
                    .forEach(kept::add);
        }
        if (opened.isPresent()
                && !certified
                && opened.get().file(Kit.CERTIFICATE).isPresent()) {
            kept.add(Traefik.namespace());
            opened.get().manifests(Kit.CERTIFICATE).stream()
                    .filter(secret -> secret.ref().equals(Traefik.CERTIFICATE))
                    .forEach(kept::add);
        }
        List<Manifest> lacking = new ArrayList<>();
        for (Manifest each : kept) {
            if (api.objects().get(each.ref()).isEmpty()) {
                lacking.add(each);
            }
        }
        return lacking;
    }
}
