// SPDX-License-Identifier: Apache-2.0
package dev.hearth.adapter.kubernetes;

import dev.hearth.adapter.TimeLimiter;
import dev.hearth.domain.cluster.TimeoutScale;
import dev.hearth.domain.kubernetes.LiveObject;
import dev.hearth.domain.kubernetes.ObjectRef;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.domain.release.DeprecatedApi;
import dev.hearth.port.CommandResult;
import dev.hearth.port.KubernetesProbes;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;

/** Probes pods and etcd through the API server. */
record Fabric8KubernetesProbes(KubernetesClient client, ApiErrorMapper errorMapper, TimeoutScale scale)
        implements KubernetesProbes {
    /** How the API server's proxy reports a failed connection (apimachinery, util/proxy/transport.go). */
    private static final String PROXY_FAILURE = "error trying to reach service";

    private static final int ALREADY_EXISTS = 409;

    @Override
    public Optional<String> findConnectFailure(ObjectRef pod, int port, String path, Duration unscaled)
            throws ProblemException, InterruptedException {
        Duration timeout = scale.apply(unscaled);
        String proxyPath = podPath(pod) + ":" + port + "/proxy" + path;
        try {
            // The API server itself waits 30 s for a connection whose packets are dropped.
            TimeLimiter.call(timeout, () -> requireFound(proxyPath));
            return Optional.empty();
        } catch (IOException e) {
            if (!(e.getCause() instanceof KubernetesClientException failure)) {
                return Optional.of("no response within " + timeout.toSeconds() + " s");
            }
            String message = ApiErrorMapper.messageOf(failure);
            if (message.contains(PROXY_FAILURE)) {
                return Optional.of(message);
            }
            throw errorMapper.toProblem(failure, pod.toString()).asException();
        }
    }

    private String requireFound(String path) {
        String body = client.raw(path);
        if (body == null) {
            throw new KubernetesClientException(path + " not found", 404, null);
        }
        return body;
    }

    @Override
    public CommandResult exec(ObjectRef pod, String container, List<String> command, Duration unscaled)
            throws ProblemException, InterruptedException {
        Duration timeout = scale.apply(unscaled);
        String query = command.stream()
                .map(word -> "&command=" + URLEncoder.encode(word, StandardCharsets.UTF_8))
                .collect(Collectors.joining("", "?stdout=true&stderr=true&container=" + container, ""));
        URI uri = URI.create(client.getMasterUrl().toString()).resolve(podPath(pod) + "/exec" + query);
        ExecSession session = new ExecSession(client.getKubernetesSerialization());
        // fabric8's own exec reads the pod again and loads its model classes, which takes longer than the command.
        var socket = client.getHttpClient()
                .newWebSocketBuilder()
                .uri(uri)
                .subprotocol(ExecSession.PROTOCOL)
                .connectTimeout(timeout.toMillis(), TimeUnit.MILLISECONDS)
                .buildAsync(session);
        try {
            return socket.thenCompose(open -> session.result()).get(timeout.toMillis(), TimeUnit.MILLISECONDS);
        } catch (TimeoutException e) {
            throw errorMapper
                    .notReady("exec timed out after " + timeout.toSeconds() + " s")
                    .asException();
        } catch (ExecutionException e) {
            throw errorMapper.toProblem(e, pod.toString()).asException();
        } finally {
            // After a result, the server closes the connection, and fabric8 logs a warning if both sides do.
            if (!session.result().isDone()) {
                var _ = socket.thenAccept(open -> open.sendClose(ExecSession.NORMAL_CLOSURE, ""));
            }
        }
    }

    @Override
    public void requireWritable() throws ProblemException, InterruptedException {
        Map<String, Object> namespace =
                Map.of("apiVersion", "v1", "kind", "Namespace", "metadata", Map.of("name", "kube-system"));
        errorMapper.execute("Namespace kube-system", () -> {
            try {
                client.raw("/api/v1/namespaces", "POST", namespace);
            } catch (KubernetesClientException e) {
                if (e.getCode() != ALREADY_EXISTS) {
                    throw e;
                }
            }
            return true;
        });
    }

    @Override
    public List<DeprecatedApi> requestedDeprecatedApis() throws ProblemException, InterruptedException {
        return DeprecatedApi.parseMetrics(errorMapper.execute("/metrics", () -> requireFound("/metrics")));
    }

    @Override
    public LiveObject readNodeStats(String node, Duration unscaled) throws ProblemException, InterruptedException {
        Duration timeout = scale.apply(unscaled);
        ObjectRef ref = new ObjectRef("v1", "Node", "", node);
        return new ApiErrorMapper(errorMapper.server(), timeout)
                .execute(
                        ref.toString(),
                        () -> new LiveObject(
                                ref,
                                Fabric8KubernetesObjects.parseJson(
                                        client, requireFound("/api/v1/nodes/" + node + "/proxy/stats/summary"))));
    }

    private static String podPath(ObjectRef pod) {
        return Fabric8KubernetesObjects.collectionPath("v1", "Pod", pod.namespace()) + "/" + pod.name();
    }
}
