// SPDX-License-Identifier: Apache-2.0
package dev.hearth.adapter.kubernetes;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.hearth.domain.cluster.TimeoutScale;
import dev.hearth.domain.kubernetes.KubernetesManifest;
import dev.hearth.domain.kubernetes.KubernetesNode;
import dev.hearth.domain.kubernetes.LiveObject;
import dev.hearth.domain.kubernetes.ObjectRef;
import dev.hearth.domain.kubernetes.RolloutStatus;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.port.KubernetesApi;
import dev.hearth.port.KubernetesObjects;
import dev.hearth.port.KubernetesProbes;
import dev.hearth.port.NodeWatch;
import dev.hearth.support.VerificationCache;
import io.fabric8.kubernetes.api.model.Status;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.VersionInfo;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;

/**
 * Client for one Kubernetes API server. A call without a response times out and is not retried, because the engine
 * handles retries.
 */
final class Fabric8KubernetesApi implements KubernetesApi {
    /**
     * The timeout of a whole call, as a multiple of the request timeout. A call may send several requests, and applying
     * sixteen large CRDs at once keeps a slow server busy for a while.
     */
    private static final int CALL_TIMEOUT_FACTOR = 8;

    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(3);
    /**
     * The limit on concurrent dry runs and applies across all steps. The API server does not throttle an
     * administrator's requests.
     */
    static final int MAX_CONCURRENT_APPLIES = 16;

    private final KubernetesClient client;
    private final ApiErrorMapper errorMapper;
    private final TimeoutScale scale;
    private final ServerSideApply serverSideApply;
    private final Semaphore applyPermits = new Semaphore(MAX_CONCURRENT_APPLIES);
    private final Queue<Fabric8NodeWatch> watches = new ConcurrentLinkedQueue<>();

    private Fabric8KubernetesApi(
            KubernetesClient client,
            ApiErrorMapper errorMapper,
            TimeoutScale scale,
            VerificationCache verificationCache) {
        this.client = client;
        this.serverSideApply = new ServerSideApply(client, verificationCache);
        this.errorMapper = errorMapper;
        this.scale = scale;
    }

    /**
     * Skips the classpath scan for model classes. Calls name their own types, and a watch only needs Status to learn
     * that its resourceVersion has expired.
     */
    private static KubernetesSerialization newSerialization() {
        KubernetesSerialization serialization = new KubernetesSerialization(new ObjectMapper(), false);
        serialization.registerKubernetesResource(Status.class);
        return serialization;
    }

    static Fabric8KubernetesApi open(
            String url,
            KubeconfigFile kubeconfig,
            Duration requestTimeout,
            TimeoutScale scale,
            VerificationCache verificationCache)
            throws ProblemException {
        PinnedTls tls = PinnedTls.of(kubeconfig);
        // Config.empty ignores the workstation's environment, kubeconfig and proxies.
        Config config = new ConfigBuilder(Config.empty())
                .withMasterUrl(url)
                .withConnectionTimeout((int) scale.apply(CONNECT_TIMEOUT).toMillis())
                .withRequestTimeout((int) scale.apply(requestTimeout).toMillis())
                .withRequestRetryBackoffLimit(0)
                .build();
        KubernetesClient client = new KubernetesClientBuilder()
                .withConfig(config)
                .withKubernetesSerialization(newSerialization())
                .withHttpClientFactory(new PinnedHttpClientFactory(tls))
                .build();
        return new Fabric8KubernetesApi(
                client,
                new ApiErrorMapper(
                        URI.create(url).getHost(), scale.apply(requestTimeout).multipliedBy(CALL_TIMEOUT_FACTOR)),
                scale,
                verificationCache);
    }

    @Override
    public String version() throws ProblemException, InterruptedException {
        String ready = errorMapper.execute("/readyz", () -> client.raw("/readyz"));
        if (!"ok".equals(ready)) {
            throw errorMapper
                    .notKubernetes("/readyz " + (ready == null ? 404 : 200))
                    .asException();
        }
        VersionInfo version = errorMapper.execute("/version", client::getKubernetesVersion);
        return version.getGitVersion();
    }

    @Override
    public List<KubernetesNode> nodes() throws ProblemException, InterruptedException {
        return errorMapper.execute(
                "nodes",
                () -> client.nodes().list().getItems().stream()
                        .map(NodeStatusMapper::toNodeStatus)
                        .toList());
    }

    @Override
    public NodeWatch watchNodes(Consumer<NodeWatch.Snapshot> listener) {
        Fabric8NodeWatch watch = new Fabric8NodeWatch(client, errorMapper, scale, listener);
        watches.removeIf(Fabric8NodeWatch::isClosed);
        watches.add(watch);
        watch.start();
        return watch;
    }

    @Override
    public Optional<RolloutStatus> daemonSetRollout(String namespace, String name)
            throws ProblemException, InterruptedException {
        return objects()
                .get(new ObjectRef("apps/v1", "DaemonSet", namespace, name))
                .map(LiveObject::rollout);
    }

    @Override
    public Optional<String> leaseHolder(String namespace, String name) throws ProblemException, InterruptedException {
        return objects()
                .get(new ObjectRef("coordination.k8s.io/v1", "Lease", namespace, name))
                .flatMap(lease -> lease.text("spec", "holderIdentity"))
                .filter(holder -> !holder.isEmpty());
    }

    @Override
    public ApplyState compare(KubernetesManifest manifest) throws ProblemException, InterruptedException {
        return withPermit(manifest.ref().toString(), () -> serverSideApply.compare(manifest));
    }

    @Override
    public Set<ObjectRef> findUnchanged(List<KubernetesManifest> manifests)
            throws ProblemException, InterruptedException {
        return withPermit("metadata", () -> serverSideApply.versionCache().findUnchanged(manifests));
    }

    @Override
    public void apply(KubernetesManifest manifest) throws ProblemException, InterruptedException {
        withPermit(manifest.ref().toString(), () -> {
            serverSideApply.apply(manifest);
            return true;
        });
    }

    private <T> T withPermit(String object, ApiErrorMapper.Call<T> call) throws ProblemException, InterruptedException {
        applyPermits.acquire();
        try {
            return errorMapper.execute(object, call);
        } finally {
            applyPermits.release();
        }
    }

    @Override
    public KubernetesObjects objects() {
        return new Fabric8KubernetesObjects(client, errorMapper);
    }

    @Override
    public KubernetesProbes probes() {
        return new Fabric8KubernetesProbes(client, errorMapper, scale);
    }

    /** Does nothing, because the connection is shared with other callers that opened the same API. */
    @Override
    public void close() {}

    void disconnect() {
        watches.forEach(Fabric8NodeWatch::close);
        client.close();
    }
}
