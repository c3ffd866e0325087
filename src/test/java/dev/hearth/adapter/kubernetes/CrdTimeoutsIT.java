// SPDX-License-Identifier: Apache-2.0
package dev.hearth.adapter.kubernetes;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.sun.net.httpserver.HttpExchange;
import dev.hearth.domain.kubernetes.KubernetesManifest;
import dev.hearth.domain.kubernetes.ObjectRef;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.port.KubernetesApi;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Simulates a server that is slow to write a CRD, as the lab's servers are with Argo CD's. */
class CrdTimeoutsIT {
    private static final KubernetesManifest CRD = new KubernetesManifest(
            new ObjectRef("apiextensions.k8s.io/v1", "CustomResourceDefinition", "", "things.example.com"), """
            {"apiVersion": "apiextensions.k8s.io/v1", "kind": "CustomResourceDefinition", "metadata": {"name": "things.example.com"}}""");
    private final CountDownLatch writesStarted = new CountDownLatch(2);
    private final CompletableFuture<Boolean> writesReleased = new CompletableFuture<>();

    @Test
    @Timeout(60)
    void crdWriteOutlastsDefaultTimeout() throws Exception {
        try (FakeApiServer server = FakeApiServer.start("server");
                Fabric8KubernetesApiFactory apis =
                        new Fabric8KubernetesApiFactory(server.port(), Duration.ofSeconds(3));
                ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            server.handle("/apis/apiextensions.k8s.io", this::respondSlowly);
            server.handle("/api/v1", exchange -> writesReleased.join());
            KubernetesApi api = apis.open("127.0.0.1", FakeApiServer.kubeconfig());
            List<Future<Boolean>> writes = List.of(
                    threads.submit(() -> {
                        api.apply(CRD);
                        return true;
                    }),
                    threads.submit(() -> {
                        api.objects().annotate(CRD.ref(), Map.of("a", "b"));
                        return true;
                    }));
            try {
                writesStarted.await();
                assertEquals(
                        ProblemCode.API_UNREACHABLE,
                        ProblemAssertions.problemOf(() ->
                                        api.objects().delete(new ObjectRef("v1", "ConfigMap", "default", "notes")))
                                .code());
            } finally {
                writesReleased.complete(true);
            }
            for (Future<Boolean> write : writes) {
                write.get();
            }
        }
    }

    private void respondSlowly(HttpExchange exchange) throws IOException {
        try (exchange) {
            exchange.getRequestBody().readAllBytes();
            if (exchange.getRequestMethod().equals("PATCH")) {
                writesStarted.countDown();
                writesReleased.join();
            }
            byte[] body = CRD.yaml().getBytes(StandardCharsets.UTF_8);
            exchange.sendResponseHeaders(200, body.length);
            exchange.getResponseBody().write(body);
        }
    }
}
