// SPDX-License-Identifier: Apache-2.0
package dev.hearth.adapter.kubernetes;

import dev.hearth.domain.cluster.TimeoutScale;
import dev.hearth.domain.network.ApiServerEndpoint;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.domain.secret.Secret;
import dev.hearth.port.KubernetesApi;
import dev.hearth.port.KubernetesApiFactory;
import dev.hearth.support.VerificationCache;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.SequencedMap;

/**
 * Opens Kubernetes API clients with fabric8, which is not loaded until {@link #connections} is called.
 *
 * <p>Steps open the API for every probe, so the same address and credentials share one connection. {@link #close}
 * closes them all.
 */
public final class Fabric8KubernetesApiFactory implements KubernetesApiFactory, AutoCloseable {
    private final int port;
    private final Duration requestTimeout;
    private final VerificationCache verificationCache;
    private final Map<ConnectionKey, Fabric8KubernetesApi> connections = new HashMap<>();
    private final TimeoutScale scale;
    private final Map<TimeoutScale, Fabric8KubernetesApiFactory> scaled = new HashMap<>();

    private record ConnectionKey(String address, Secret kubeconfig) {}

    /** @param verificationCache remembers which manifests have already been found to match their live objects */
    public Fabric8KubernetesApiFactory(VerificationCache verificationCache) {
        this(ApiServerEndpoint.PORT, Duration.ofSeconds(8), TimeoutScale.NONE, verificationCache);
    }

    Fabric8KubernetesApiFactory(int port, Duration requestTimeout) {
        this(port, requestTimeout, TimeoutScale.NONE, VerificationCache.inMemory());
    }

    private Fabric8KubernetesApiFactory(
            int port, Duration requestTimeout, TimeoutScale scale, VerificationCache verificationCache) {
        this.scale = scale;
        this.verificationCache = verificationCache;
        this.port = port;
        this.requestTimeout = requestTimeout;
    }

    @Override
    public synchronized KubernetesApi open(String address, Secret kubeconfig) throws ProblemException {
        ConnectionKey key = new ConnectionKey(address, kubeconfig);
        Fabric8KubernetesApi api = connections.get(key);
        if (api == null) {
            api = Fabric8KubernetesApi.open(
                    "https://" + address + ":" + port,
                    KubeconfigFile.read(kubeconfig),
                    requestTimeout,
                    scale,
                    verificationCache);
            connections.put(key, api);
        }
        return api;
    }

    @Override
    public synchronized KubernetesApiFactory scaledBy(TimeoutScale other) {
        return other.equals(scale)
                ? this
                : scaled.computeIfAbsent(
                        other, _ -> new Fabric8KubernetesApiFactory(port, requestTimeout, other, verificationCache));
    }

    @Override
    public String serverUrl(Secret kubeconfig) throws ProblemException {
        return KubeconfigFile.read(kubeconfig).server();
    }

    @Override
    public SequencedMap<String, Secret> splitByContext(Secret kubeconfig) throws ProblemException {
        return KubeconfigFile.splitByContext(kubeconfig);
    }

    @Override
    public Secret rewriteKubeconfig(Secret kubeconfig, String address, String name) throws ProblemException {
        return KubeconfigFile.read(kubeconfig).rewrite("https://" + address + ":" + ApiServerEndpoint.PORT, name);
    }

    @Override
    public synchronized void close() {
        connections.values().forEach(Fabric8KubernetesApi::disconnect);
        connections.clear();
        scaled.values().forEach(Fabric8KubernetesApiFactory::close);
    }
}
