// SPDX-License-Identifier: Apache-2.0
package dev.hearth.adapter.kube;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.sun.net.httpserver.HttpExchange;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.port.ClusterApi;
import dev.hearth.port.Manifest;
import dev.hearth.port.ObjectRef;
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

/** A server that is slow over a definition, as the lab's were over Argo CD's. */
class DefinitionsTest {
    private static final Manifest DEFINITION = new Manifest(
            new ObjectRef("apiextensions.k8s.io/v1", "CustomResourceDefinition", "", "things.example.com"), """
            {"apiVersion": "apiextensions.k8s.io/v1", "kind": "CustomResourceDefinition", "metadata": {"name": "things.example.com"}}""");
    private final CountDownLatch writing = new CountDownLatch(2);
    private final CompletableFuture<Boolean> written = new CompletableFuture<>();

    @Test
    @Timeout(60)
    void itsWritingIsStillWaitedForWhenALaterCallHasBeenGivenUp() throws Exception {
        try (FakeApi server = FakeApi.start("server");
                Fabric8Apis apis = new Fabric8Apis(server.port(), Duration.ofSeconds(3));
                ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            server.handle("/apis/apiextensions.k8s.io", this::slowly);
            server.handle("/api/v1", exchange -> written.join());
            ClusterApi api = apis.open("127.0.0.1", FakeApi.kubeconfig());
            List<Future<Boolean>> writes = List.of(
                    threads.submit(() -> {
                        api.apply(DEFINITION);
                        return true;
                    }),
                    threads.submit(() -> {
                        api.objects().annotate(DEFINITION.ref(), Map.of("a", "b"));
                        return true;
                    }));
            try {
                writing.await();
                assertEquals(
                        ProblemCode.API_UNREACHABLE,
                        Problems.of(() -> api.objects().delete(new ObjectRef("v1", "ConfigMap", "default", "notes")))
                                .code());
            } finally {
                written.complete(true);
            }
            for (Future<Boolean> write : writes) {
                write.get();
            }
        }
    }

    private void slowly(HttpExchange exchange) throws IOException {
        try (exchange) {
            exchange.getRequestBody().readAllBytes();
            if (exchange.getRequestMethod().equals("PATCH")) {
                writing.countDown();
                written.join();
            }
            byte[] body = DEFINITION.yaml().getBytes(StandardCharsets.UTF_8);
            exchange.sendResponseHeaders(200, body.length);
            exchange.getResponseBody().write(body);
        }
    }
}
