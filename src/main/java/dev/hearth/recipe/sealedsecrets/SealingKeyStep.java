// SPDX-License-Identifier: Apache-2.0
package dev.hearth.recipe.sealedsecrets;

import dev.hearth.domain.cluster.ClusterSpec;
import dev.hearth.domain.platform.RecoverySpec;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.domain.secret.SecretRef;
import dev.hearth.engine.plan.Change;
import dev.hearth.engine.plan.Outputs;
import dev.hearth.engine.plan.Probe;
import dev.hearth.engine.plan.Step;
import dev.hearth.engine.plan.StepContext;
import dev.hearth.engine.plan.StepInfo;
import dev.hearth.manifest.SealedSecrets;
import dev.hearth.port.ClusterApi;
import dev.hearth.port.KnownSums;
import dev.hearth.port.LiveObject;
import dev.hearth.port.Manifest;
import dev.hearth.port.ObjectRef;
import dev.hearth.recipe.script.Script;
import dev.hearth.recipe.script.Scripted;
import dev.hearth.recipe.shared.ApplyStep;
import dev.hearth.recipe.shared.Keys;
import dev.hearth.recipe.shared.Kit;
import dev.hearth.recipe.shared.PlatformKeys;
import dev.hearth.recipe.shared.Ports;
import dev.hearth.recipe.shared.Safe;
import dev.hearth.recipe.shared.SealingSecrets;
import dev.hearth.sealing.SealingKey;
import dev.hearth.sealing.SealingKeys;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Sees to a sealing key in the cluster before its controller comes, which would make one of its own. A key is made only
 * where none was ever, or another is asked for: a kit that is to be restored, or the kit of this very cluster, comes
 * first, because a new key opens nothing that was sealed so far. A controller that runs already is started anew for the
 * keys that come.
 */
final class SealingKeyStep implements Step, Scripted {
    private final StepInfo info;
    private final ClusterSpec spec;
    private final RecoverySpec recovery;
    private final Ports ports;
    private final Safe safe;
    private final InstantSource clock;

    SealingKeyStep(
            StepInfo info, ClusterSpec spec, RecoverySpec recovery, Ports ports, Safe safe, InstantSource clock) {
        this.info = info;
        this.spec = spec;
        this.recovery = recovery;
        this.ports = ports;
        this.safe = safe;
        this.clock = clock;
    }

    @Override
    public StepInfo info() {
        return info;
    }

    @Override
    public List<Change> foreseen() {
        return List.of(change());
    }

    @Override
    public Probe probe(StepContext context) throws ProblemException, InterruptedException {
        ClusterApi api = api(context);
        List<LiveObject> secrets = secrets(api);
        List<SealingKey> there = SealingSecrets.keys(secrets);
        if (there.isEmpty()) {
            Optional<Kit> kit = kit(context);
            if (kit.isEmpty() && api.objects().get(SealedSecrets.CONTROLLER).isPresent()) {
                return new Probe.Impossible(
                        Problem.blocking(ProblemCode.SEALING_KEY_LOST, Map.of("path", recovery.file())));
            }
            return Probe.needed(
                    kit.isPresent() ? "0 keys; " + kit.get().sealingKeys().size() + " in the kit" : "0 keys", change());
        }
        int lacking = lacking(context, there).size();
        if (lacking > 0) {
            return Probe.needed(lacking + " keys of the kit absent", change());
        }
        if (another(there)) {
            // a key that no kit could be written for would be lost with the cluster
            Kit.passphrase(Path.of(recovery.file()), SecretRef.recoveryPassphrase(), safe.secrets());
            own(context);
            return Probe.needed("another key is asked for", change());
        }
        List<LiveObject> pods = pods(api);
        if (pods.stream().anyMatch(pod -> lacks(pod, secrets))) {
            return Probe.needed(
                    "keys came after the controller's start",
                    new Change(Change.Verb.RESTART, SealedSecrets.CONTROLLER.toString(), "cluster"));
        }
        if (context.acted() && !pods.isEmpty() && pods.stream().noneMatch(SealingKeyStep::runs)) {
            return ApplyStep.rollout(api, SealedSecrets.CONTROLLER)
                    .orElseGet(() -> Probe.needed(SealedSecrets.CONTROLLER + " starts"));
        }
        SealingKeys keys = new SealingKeys(there);
        return new Probe.Satisfied(
                Outputs.of(PlatformKeys.SEALING_KEYS, keys),
                there.size() + " keys, newest " + keys.newest() + ", until "
                        + keys.newest().certificate().until());
    }

    @Override
    public void script(Script script) {
        if (recovery.restore() == null) {
            script.note(
                    "The controller makes its own key when it starts. hearth apply puts it into the recovery kit; until then it is in the cluster alone.");
        } else {
            script.note(
                    "The keys of the kit that is to be restored come with hearth apply; until then values that were sealed for them stay closed.");
            script.leave();
        }
    }

    @Override
    public void act(StepContext context) throws ProblemException, InterruptedException {
        ClusterApi api = api(context);
        List<LiveObject> secrets = secrets(api);
        List<SealingKey> there = SealingSecrets.keys(secrets);
        List<LiveObject> pods = pods(api);
        Optional<Kit> kit = there.isEmpty() ? kit(context) : Optional.empty();
        Map<ObjectRef, SealingKey> lacking =
                kit.isPresent() ? beyond(kit.get(), there) : there.isEmpty() ? Map.of() : lacking(context, there);
        List<Manifest> missing = new ArrayList<>();
        lacking.forEach((kept, key) -> missing.add(SealedSecrets.restored(kept, key)));
        if (another(there) || (there.isEmpty() && kit.isEmpty())) {
            context.log("generate RSA " + safe.keyBits());
            missing.add(SealedSecrets.key(made(there)));
        }
        for (Manifest manifest : missing) {
            context.log("apply " + manifest.ref());
            api.apply(manifest);
        }
        for (LiveObject pod : pods) {
            if (!missing.isEmpty() || lacks(pod, secrets)) {
                context.log("delete " + pod.ref());
                api.objects().delete(pod.ref());
            }
        }
    }

    /** Whether one is asked for that the cluster has not. */
    private boolean another(List<SealingKey> there) {
        @Nullable AtomicReference<SealingKey> asked = safe.newKey();
        return asked != null
                && there.stream()
                        .noneMatch(key -> asked.get() != null
                                && key.certificate().equals(asked.get().certificate()));
    }

    /** One that is asked for is made once, however often it is tried to put it into the cluster. */
    private SealingKey made(List<SealingKey> there) {
        Supplier<SealingKey> next = () -> there.isEmpty()
                ? SealingKey.generate(clock.instant(), safe.keyBits())
                : SealingKey.generateAfter(new SealingKeys(there), clock.instant(), safe.keyBits());
        @Nullable AtomicReference<SealingKey> asked = safe.newKey();
        return asked == null ? next.get() : asked.updateAndGet(key -> key == null ? next.get() : key);
    }

    /** Of the controller; none before it comes. */
    private static List<LiveObject> pods(ClusterApi api) throws ProblemException, InterruptedException {
        String labels = api.objects()
                .get(SealedSecrets.CONTROLLER)
                .map(LiveObject::selector)
                .orElse("");
        return labels.isEmpty() ? List.of() : api.objects().list("v1", "Pod", SealedSecrets.NAMESPACE, labels);
    }

    /**
     * Whether a key came after it: it reads them when it starts, and later knows of those alone that it makes, whose
     * names Kubernetes gives.
     */
    private static boolean lacks(LiveObject pod, List<LiveObject> secrets) {
        return secrets.stream()
                .anyMatch(secret -> secret.text("metadata", "generateName").isEmpty() && secret.changedAfter(pod));
    }

    private static boolean runs(LiveObject pod) {
        return pod.text("metadata", "deletionTimestamp").isEmpty()
                && pod.condition("Ready").filter(LiveObject.Condition::isTrue).isPresent();
    }

    /** The kit that a cluster without keys takes them from: the one that the plan names, else its own. */
    private Optional<Kit> kit(StepContext context) throws ProblemException, InterruptedException {
        @Nullable String restore = recovery.restore();
        if (restore != null) {
            Path file = Path.of(restore);
            return Optional.of(Kit.open(file, SecretRef.restorePassphrase(), safe)
                    .orElseThrow(() -> Problem.blocking(ProblemCode.KIT_MISSING, Map.of("path", restore))
                            .asException()));
        }
        return own(context);
    }

    private Optional<Kit> own(StepContext context) throws ProblemException, InterruptedException {
        Optional<Kit> own = Kit.open(Path.of(recovery.file()), SecretRef.recoveryPassphrase(), safe);
        if (own.isPresent() && !own.get().of(context.require(Keys.TOKEN))) {
            throw Problem.blocking(ProblemCode.KIT_OF_OTHER_CLUSTER, Map.of("path", recovery.file()))
                    .asException();
        }
        return own;
    }

    /**
     * What the cluster has not, by the kits' Secrets. One that is there and holds no active key was taken out of use by
     * somebody.
     */
    private Map<ObjectRef, SealingKey> lacking(StepContext context, List<SealingKey> there)
            throws ProblemException, InterruptedException {
        Map<ObjectRef, SealingKey> lacking = new LinkedHashMap<>(restored(there));
        lacking.putAll(kept(context, there));
        for (ObjectRef each : List.copyOf(lacking.keySet())) {
            if (api(context).objects().get(each).isPresent()) {
                lacking.remove(each);
            }
        }
        return lacking;
    }

    /** Of the kit to be restored. Once restored, it may be gone and its passphrase forgotten. */
    private Map<ObjectRef, SealingKey> restored(List<SealingKey> there) throws ProblemException, InterruptedException {
        @Nullable String restore = recovery.restore();
        if (restore == null
                || safe.secrets().find(SecretRef.restorePassphrase()).isEmpty()) {
            return Map.of();
        }
        Optional<Kit> kit = Kit.open(Path.of(restore), SecretRef.restorePassphrase(), safe);
        return kit.isPresent() ? beyond(kit.get(), there) : Map.of();
    }

    /**
     * Of the cluster's own kit, which is ahead of a cluster that went back to an older snapshot. A cluster that has
     * keys needs no passphrase for that; and what is wrong with the kit, the step that writes it says.
     */
    private Map<ObjectRef, SealingKey> kept(StepContext context, List<SealingKey> there) throws InterruptedException {
        Path file = Path.of(recovery.file());
        try {
            // opening it takes a second on purpose
            Optional<String> question = safe.kits()
                    .sum(file)
                    .map(sum -> KnownSums.sum(Stream.concat(
                                    Stream.of("kit beyond", sum),
                                    there.stream()
                                            .map(key -> key.certificate().fingerprint())
                                            .sorted())
                            .toList()));
            if (question.filter(safe.known()::holds).isPresent()) {
                return Map.of();
            }
            Optional<Kit> kit = Kit.open(file, SecretRef.recoveryPassphrase(), safe)
                    .filter(own -> own.of(context.require(Keys.TOKEN)));
            Map<ObjectRef, SealingKey> beyond = kit.isPresent() ? beyond(kit.get(), there) : Map.of();
            if (kit.isPresent() && beyond.isEmpty()) {
                question.ifPresent(safe.known()::add);
            }
            return beyond;
        } catch (ProblemException e) {
            return Map.of();
        }
    }

    private static Map<ObjectRef, SealingKey> beyond(Kit kit, List<SealingKey> there) throws ProblemException {
        Iterator<SealingKey> keys = kit.sealingKeys().iterator();
        Map<ObjectRef, SealingKey> beyond = new LinkedHashMap<>();
        for (Manifest secret : kit.manifests(Kit.SEALING_KEYS)) {
            beyond.put(secret.ref(), keys.next());
        }
        beyond.values()
                .removeIf(
                        kept -> there.stream().anyMatch(key -> key.certificate().equals(kept.certificate())));
        return beyond;
    }

    private static List<LiveObject> secrets(ClusterApi api) throws ProblemException, InterruptedException {
        return api.objects().list("v1", "Secret", SealedSecrets.NAMESPACE, SealedSecrets.KEY_SELECTOR);
    }

    private ClusterApi api(StepContext context) throws ProblemException {
        return ports.atVip(spec, context);
    }

    private static Change change() {
        return new Change(Change.Verb.CREATE, "Secret " + SealedSecrets.NAMESPACE + "/sealed-secrets-key-*", "cluster");
    }
}
