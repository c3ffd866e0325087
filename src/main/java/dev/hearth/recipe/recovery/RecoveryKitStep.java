// SPDX-License-Identifier: Apache-2.0
package dev.hearth.recipe.recovery;

import dev.hearth.domain.cluster.ClusterSpec;
import dev.hearth.domain.platform.RecoverySpec;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.domain.secret.Secret;
import dev.hearth.domain.secret.SecretRef;
import dev.hearth.engine.plan.Change;
import dev.hearth.engine.plan.Probe;
import dev.hearth.engine.plan.Step;
import dev.hearth.engine.plan.StepContext;
import dev.hearth.engine.plan.StepInfo;
import dev.hearth.manifest.Documents;
import dev.hearth.port.ClusterApi;
import dev.hearth.port.KnownSums;
import dev.hearth.port.LiveObject;
import dev.hearth.port.Manifest;
import dev.hearth.recipe.shared.Keys;
import dev.hearth.recipe.shared.Kit;
import dev.hearth.recipe.shared.Ports;
import dev.hearth.recipe.shared.Safe;
import dev.hearth.recipe.shared.SealingSecrets;
import dev.hearth.sealing.Scope;
import dev.hearth.sealing.SealingCertificate;
import dev.hearth.sealing.SealingKey;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Writes the recovery kit. A look opens it, unless this very file was proved before for all that is asked now, and has
 * its keys open a value that was just sealed for the cluster's: a kit that could not bring the Secrets back is no kit.
 * A key or an account that the kit has and the cluster has not, any more or not yet, stays in the kit. Its certificate
 * may be older than the cluster's: a kit that every renewal made stale would have to be copied every other month.
 */
final class RecoveryKitStep implements Step {
    private final StepInfo info;
    private final boolean complete;
    private final ClusterSpec spec;
    private final RecoverySpec recovery;
    private final Ports ports;
    private final Safe safe;

    /** @param complete whether ACME accounts and their certificate have to be in it too */
    RecoveryKitStep(StepInfo info, boolean complete, ClusterSpec spec, RecoverySpec recovery, Ports ports, Safe safe) {
        this.info = info;
        this.complete = complete;
        this.spec = spec;
        this.recovery = recovery;
        this.ports = ports;
        this.safe = safe;
    }

    @Override
    public StepInfo info() {
        return info;
    }

    /** The kit is where it was written: missed is one that this computer has made or seen. */
    @Override
    public boolean prepares() {
        return !Files.exists(trace());
    }

    @Override
    public List<Change> foreseen() {
        return complete ? List.of() : List.of(change());
    }

    @Override
    public Probe probe(StepContext context) throws ProblemException, InterruptedException {
        ClusterApi api = api(context);
        List<LiveObject> secrets = KitContents.keys(api);
        List<LiveObject> issuers = complete ? KitContents.issuers(api) : List.of();
        boolean certified = complete && !KitContents.certificate(api).isEmpty();
        Optional<String> question = question(certified, secrets, issuers, papers(context));
        if (question.filter(safe.known()::holds).isPresent()) {
            return satisfied(secrets.size(), "proved before, unchanged");
        }
        var found = Kit.open(file(), SecretRef.recoveryPassphrase(), safe);
        if (found.isEmpty()) {
            return Probe.needed("absent", change());
        }
        Kit kit = found.get();
        List<SealingKey> cluster = SealingSecrets.keys(secrets);
        List<SealingKey> kept = kit.sealingKeys();
        refuseForeign(kit, kept, cluster, context);
        List<String> stale = new ArrayList<>();
        long opened = cluster.stream()
                .map(SealingKey::certificate)
                .filter(certificate -> opens(kept, certificate))
                .count();
        if (opened < cluster.size()) {
            stale.add("sealing keys " + opened + "/" + cluster.size());
        }
        papers(context).forEach((name, wanted) -> {
            if (kit.file(name).filter(wanted::equals).isEmpty()) {
                stale.add(name);
            }
        });
        if (!kit.manifests(Kit.ISSUERS)
                .containsAll(issuers.stream().map(KitContents::clean).toList())) {
            stale.add(Kit.ISSUERS);
        }
        if (certified && kit.file(Kit.CERTIFICATE).isEmpty()) {
            stale.add(Kit.CERTIFICATE);
        }
        if (!stale.isEmpty()) {
            return new Probe.Drifted("stale: " + String.join(", ", stale), List.of(change()));
        }
        question.ifPresent(safe.known()::add);
        return satisfied(opened, "open a test value");
    }

    private Probe satisfied(long keys, String how) {
        if (prepares()) {
            try {
                leaveTrace();
            } catch (ProblemException e) {
                // the kit is right all the same, and the next look notes it
            }
        }
        String where = recovery.keptAt() == null ? "no copy noted" : "copy at " + recovery.keptAt();
        return Probe.satisfied(keys + "/" + keys + " sealing keys " + how + ", " + where);
    }

    /**
     * Whether this very file brings back this very cluster: all that the answer depends on. Opening a kit takes a
     * second of work on purpose (scrypt), and a passphrase that nobody needs to enter for a look.
     */
    private Optional<String> question(
            boolean certified, List<LiveObject> keys, List<LiveObject> issuers, Map<String, Secret> papers)
            throws ProblemException {
        List<String> parts = new ArrayList<>(List.of("kit", complete + " " + certified, recovery.file()));
        Stream.concat(keys.stream(), issuers.stream()).map(KitContents::clean).forEach(each -> parts.add(each.yaml()));
        papers.forEach((name, text) -> parts.addAll(List.of(name, text.revealText())));
        Optional<String> sum = safe.kits().sum(file());
        sum.ifPresent(parts::add);
        return sum.map(known -> KnownSums.sum(parts));
    }

    @Override
    public void act(StepContext context) throws ProblemException, InterruptedException {
        Secret passphrase = Kit.passphrase(file(), SecretRef.recoveryPassphrase(), safe.secrets());
        ClusterApi api = api(context);
        List<LiveObject> secrets = KitContents.keys(api);
        Map<String, List<LiveObject>> cluster = Map.of(
                Kit.SEALING_KEYS,
                secrets,
                Kit.ISSUERS,
                KitContents.issuers(api),
                Kit.CERTIFICATE,
                KitContents.certificate(api));
        var before = Kit.open(file(), SecretRef.recoveryPassphrase(), safe);
        if (before.isPresent()) {
            refuseForeign(before.get(), before.get().sealingKeys(), SealingSecrets.keys(secrets), context);
        }
        Map<String, Secret> files = new TreeMap<>(papers(context));
        for (Map.Entry<String, List<LiveObject>> each : cluster.entrySet()) {
            List<Manifest> objects = new ArrayList<>(
                    each.getValue().stream().map(KitContents::clean).toList());
            keep(before.isPresent() ? before.get().manifests(each.getKey()) : List.of(), objects);
            if (!objects.isEmpty()) {
                files.put(each.getKey(), Secret.of(Documents.list(objects)));
            }
        }
        context.log("write " + file() + ": " + String.join(", ", files.keySet()));
        safe.kits().write(file(), passphrase, files);
        leaveTrace();
    }

    private void leaveTrace() throws ProblemException {
        try {
            Files.writeString(trace(), recovery.file());
        } catch (IOException e) {
            throw new ProblemException(
                    Problem.blocking(ProblemCode.STORE_UNWRITABLE, Map.of("path", trace().toString()))
                            .detail(e.toString()),
                    e);
        }
    }

    private Path trace() {
        return safe.folder().resolve("recovery-kit-written");
    }

    private static void keep(List<Manifest> before, List<Manifest> now) {
        before.stream()
                .filter(kept -> now.stream().noneMatch(each -> each.ref().equals(kept.ref())))
                .toList()
                .forEach(now::add);
        now.sort(Comparator.comparing(each -> each.ref().toString()));
    }

    /** Another cluster's kit may be replaced only when everything that it opens can be opened here too. */
    private void refuseForeign(Kit kit, List<SealingKey> kept, List<SealingKey> cluster, StepContext context)
            throws ProblemException {
        boolean taken = kept.stream()
                .allMatch(key ->
                        cluster.stream().anyMatch(ours -> ours.certificate().equals(key.certificate())));
        if (!kit.of(context.require(Keys.TOKEN)) && !taken) {
            throw Problem.blocking(ProblemCode.KIT_OF_OTHER_CLUSTER, Map.of("path", recovery.file()))
                    .asException();
        }
    }

    static boolean opens(List<SealingKey> kept, SealingCertificate certificate) {
        Secret test = Secret.of(certificate.fingerprint());
        String sealed = certificate.seal(test, Scope.CLUSTER_WIDE, "", "");
        return kept.stream()
                .anyMatch(key -> key.unseal(sealed, Scope.CLUSTER_WIDE, "", "")
                        .filter(test::equals)
                        .isPresent());
    }

    private Map<String, Secret> papers(StepContext context) throws ProblemException {
        return KitContents.papers(spec.name(), recovery, context.require(Keys.TOKEN), safe.folder());
    }

    private ClusterApi api(StepContext context) throws ProblemException {
        return ports.atVip(spec, context);
    }

    private Path file() {
        return Path.of(recovery.file());
    }

    private Change change() {
        return new Change(Change.Verb.WRITE, recovery.file(), "desktop");
    }
}
