// SPDX-License-Identifier: Apache-2.0
package dev.hearth.provision.context;

import static dev.hearth.provision.context.FakePorts.port;

import dev.hearth.domain.checksum.Sha256;
import dev.hearth.domain.cluster.ClusterDraft;
import dev.hearth.domain.cluster.ClusterDraftValidator;
import dev.hearth.domain.cluster.ClusterSpec;
import dev.hearth.domain.kubernetes.KubernetesManifest;
import dev.hearth.domain.kubernetes.LiveObject;
import dev.hearth.domain.kubernetes.ObjectRef;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.domain.secret.Secret;
import dev.hearth.domain.secret.SecretRef;
import dev.hearth.engine.plan.OutputKey;
import dev.hearth.engine.plan.StepContext;
import dev.hearth.engine.plan.StepId;
import dev.hearth.engine.plan.StepOutputs;
import dev.hearth.manifest.YamlDocuments;
import dev.hearth.port.KubernetesApi;
import dev.hearth.port.KubernetesApiFactory;
import dev.hearth.port.KubernetesObjects;
import dev.hearth.port.LocalNetwork;
import dev.hearth.port.RecoveryKitStore;
import dev.hearth.port.SecretStore;
import dev.hearth.sealing.SealingKey;
import dev.hearth.support.VerificationCache;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;

/** An in-memory fake of a cluster's objects and the local kits and secrets. It also serves as the step context. */
public final class FakeCluster implements StepContext, KubernetesObjects {
    public static final Secret TOKEN = Secret.of("K10aaaa::server:canary-token");

    /** The cluster's objects. Tests may change them directly. */
    public final Map<ObjectRef, LiveObject> objects = new ConcurrentHashMap<>();
    /** The applied manifests, in order. */
    public final List<KubernetesManifest> applied = Collections.synchronizedList(new ArrayList<>());

    public final Map<SecretRef, Secret> secrets = new HashMap<>();
    /** The contents of the existing kits, by path. */
    public final Map<Path, Map<String, Secret>> kits = new HashMap<>();
    /** The lines that steps logged. */
    public final List<String> log = new ArrayList<>();

    public StepOutputs outputs =
            StepOutputs.of(OutputKeys.KUBECONFIG, Secret.of("kubeconfig")).with(OutputKeys.TOKEN, TOKEN);
    /** Whether writing a kit fails. */
    public boolean diskFull;

    public final VerificationCache verifications = VerificationCache.inMemory();
    private final Map<Path, Secret> passphrases = new HashMap<>();

    public static ClusterSpec spec(ClusterDraft.Recovery recovery) {
        ClusterDraft draft = ClusterDraft.empty()
                .withName("home")
                .withNodes(
                        List.of(new ClusterDraft.Node("node1", "192.168.5.11", "", "", "", ClusterDraft.Ssh.empty())))
                .withNetwork(new ClusterDraft.Network(
                        "192.168.5.0/24",
                        "192.168.5.1",
                        "192.168.5.1",
                        "192.168.5.100-192.168.5.150",
                        "192.168.5.200",
                        "192.168.5.201-192.168.5.220",
                        "192.168.5.201",
                        ""))
                .withSsh(new ClusterDraft.Ssh("homelab", "", "agent", "", "none", ""));
        return Objects.requireNonNull(ClusterDraftValidator.validate(
                        draft.withPlatform(draft.platform().withRecovery(recovery)))
                .spec());
    }

    public StepPorts ports() {
        KubernetesApiFactory apis = port(KubernetesApiFactory.class, (name, arguments) -> api());
        return new StepPorts(
                port(dev.hearth.port.RemoteHosts.class, FakeCluster::unsupported),
                apis,
                port(dev.hearth.port.ArtifactRepository.class, FakeCluster::unsupported),
                port(
                        LocalNetwork.class,
                        (name, arguments) -> name.equals("probeTcp")
                                ? new LocalNetwork.TcpProbeResult(LocalNetwork.TcpProbeResult.State.SILENT, null)
                                : unsupported(name, arguments)),
                port(dev.hearth.port.KubeconfigStore.class, FakeCluster::unsupported),
                Path.of("kubeconfig"));
    }

    /**
     * Returns fake recovery storage.
     *
     * @param folder the local cluster folder
     */
    public RecoveryStorage recoveryStorage(Path folder) {
        SecretStore store = port(
                SecretStore.class, (name, arguments) -> Optional.ofNullable(secrets.get((SecretRef) arguments[0])));
        return new RecoveryStorage(new FakeKits(), store, folder, verifications, SealingKey.SIMULATION_BITS);
    }

    public void put(KubernetesManifest manifest) {
        objects.put(manifest.ref(), new LiveObject(manifest.ref(), YamlDocuments.mutableContent(manifest)));
    }

    public KubernetesApi api() {
        return port(KubernetesApi.class, (name, arguments) -> switch (name) {
            case "objects" -> this;
            case "compare" -> compare((KubernetesManifest) arguments[0]);
            case "apply" -> {
                applied.add((KubernetesManifest) arguments[0]);
                put((KubernetesManifest) arguments[0]);
                yield true;
            }
            default -> throw new UnsupportedOperationException(name);
        });
    }

    private KubernetesApi.ApplyState compare(KubernetesManifest manifest) {
        LiveObject existing = objects.get(manifest.ref());
        if (existing == null) {
            return KubernetesApi.ApplyState.ABSENT;
        }
        Map<String, Object> content = new TreeMap<>(existing.content());
        content.remove("status");
        return content.equals(new TreeMap<>(YamlDocuments.mutableContent(manifest)))
                ? KubernetesApi.ApplyState.SAME
                : KubernetesApi.ApplyState.DIFFERENT;
    }

    @Override
    public Optional<LiveObject> get(ObjectRef ref) {
        return Optional.ofNullable(objects.get(ref));
    }

    @Override
    public List<LiveObject> list(String apiVersion, String kind, String namespace, String labels) {
        return objects.values().stream()
                .filter(object -> object.ref().apiVersion().equals(apiVersion)
                        && object.ref().kind().equals(kind))
                .filter(object ->
                        namespace.isEmpty() || object.ref().namespace().equals(namespace))
                .filter(object -> labels.isEmpty()
                        || labels.equals(labels.substring(0, labels.indexOf('=')) + "="
                                + object.stringMap("metadata", "labels").get(labels.substring(0, labels.indexOf('=')))))
                .toList();
    }

    @Override
    public void dryRunApply(KubernetesManifest manifest) {
        throw new UnsupportedOperationException();
    }

    @Override
    public void annotate(ObjectRef ref, Map<String, String> annotations) {
        throw new UnsupportedOperationException("no step here marks objects");
    }

    @Override
    public void cordon(String node) {
        throw new UnsupportedOperationException("no step here moves pods");
    }

    @Override
    public void uncordon(String node) {
        throw new UnsupportedOperationException("no step here moves pods");
    }

    @Override
    public void evict(ObjectRef pod) {
        throw new UnsupportedOperationException("no step here moves pods");
    }

    @Override
    public void delete(ObjectRef ref) {
        objects.remove(ref);
    }

    @Override
    public void forceDelete(ObjectRef ref) {
        delete(ref);
    }

    @Override
    public <T> Optional<T> find(OutputKey<T> key) {
        return outputs.find(key);
    }

    @Override
    public void requireSucceeded(StepId on) {
        // All earlier steps have succeeded.
    }

    @Override
    public void sleep(java.time.Duration time) {
        throw new UnsupportedOperationException("no step here waits in the middle");
    }

    @Override
    public boolean wasApplied() {
        return false;
    }

    @Override
    public void reportProgress(double fraction, String note) {
        // Progress is ignored.
    }

    @Override
    public void log(String line) {
        log.add(line);
    }

    private final class FakeKits implements RecoveryKitStore {
        @Override
        public boolean exists(Path file) {
            return kits.containsKey(file);
        }

        @Override
        public Optional<String> checksum(Path file) {
            return Optional.ofNullable(kits.get(file))
                    .map(files -> Sha256.hexOfParts(new TreeMap<>(files)
                            .entrySet().stream()
                                    .map(each -> each.getKey() + each.getValue().revealText())
                                    .toList()));
        }

        @Override
        public void write(Path file, Secret passphrase, Map<String, Secret> files) throws ProblemException {
            if (diskFull) {
                throw Problem.blocking(ProblemCode.KIT_UNWRITABLE, Map.of("path", file.toString()))
                        .asException();
            }
            kits.put(file, Map.copyOf(files));
            passphrases.put(file, passphrase);
        }

        @Override
        public Optional<Contents> open(Path file, Secret passphrase) throws ProblemException {
            if (!passphrase.equals(passphrases.getOrDefault(file, passphrase))) {
                throw Problem.blocking(ProblemCode.KIT_PASSPHRASE_WRONG, Map.of("path", file.toString()))
                        .asException();
            }
            return Optional.ofNullable(kits.get(file)).map(files -> new Contents(files, java.time.Instant.EPOCH));
        }
    }

    private static Object unsupported(String method, Object[] arguments) {
        throw new UnsupportedOperationException(method);
    }
}
