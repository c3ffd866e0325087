// SPDX-License-Identifier: Apache-2.0
package dev.hearth.adapter.kubernetes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearth.domain.cluster.TimeoutScale;
import dev.hearth.domain.kubernetes.KubernetesManifest;
import dev.hearth.domain.kubernetes.ObjectRef;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.domain.problem.RetryHint;
import dev.hearth.port.KubernetesApi;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests failures between Hearth and an API server, each over a real socket. */
class ApiErrorMapperIT {
    @ParameterizedTest
    @CsvSource({
        "400, API_REJECTED, AFTER_FIX", "401, API_FORBIDDEN, AFTER_FIX", "403, API_FORBIDDEN, AFTER_FIX",
                "404, API_REJECTED, AFTER_FIX", "422, API_REJECTED, AFTER_FIX",
        "409, API_CONFLICT, SOON", "429, API_UNREACHABLE, SOON", "500, API_UNREACHABLE, SOON",
                "503, API_UNREACHABLE, SOON", "504, API_UNREACHABLE, SOON"
    })
    void mapsHttpStatusAndKeepsServerMessage(int status, ProblemCode code, RetryHint retry) throws Exception {
        try (FakeApiServer server = FakeApiServer.start("server");
                Fabric8KubernetesApiFactory apis = apis(server.port())) {
            server.reply(
                    "GET /api/v1/nodes",
                    status,
                    "{\"kind\":\"Status\",\"apiVersion\":\"v1\",\"status\":\"Failure\",\"message\":\"etcdserver: leader changed\",\"code\":"
                            + status + "}");
            Problem problem = ProblemAssertions.problemOf(open(apis)::nodes);
            assertEquals(code, problem.code());
            assertEquals(retry, problem.retry());
            assertTrue(problem.detail().contains("etcdserver: leader changed"), problem.detail());
        }
    }

    /** Before the API server is up, k3s responds with plain text instead of a Status object. */
    @Test
    void treatsStartingServerAsUnreachable() throws Exception {
        try (FakeApiServer server = FakeApiServer.start("server");
                Fabric8KubernetesApiFactory apis = apis(server.port())) {
            server.reply("GET /api/v1/nodes", 503, "apiserver not ready\n");
            Problem problem = ProblemAssertions.problemOf(open(apis)::nodes);
            assertEquals(ProblemCode.API_UNREACHABLE, problem.code());
            assertEquals(RetryHint.SOON, problem.retry());
        }
    }

    @ParameterizedTest
    @CsvSource({"stranger-server", "unnamed"})
    void rejectsCertificateWithWrongCaOrMissingSan(String keys) throws Exception {
        try (FakeApiServer server = FakeApiServer.start(keys);
                Fabric8KubernetesApiFactory apis = apis(server.port())) {
            Problem problem = ProblemAssertions.problemOf(open(apis)::nodes);
            assertEquals(ProblemCode.API_CERTIFICATE, problem.code());
            assertEquals(RetryHint.AFTER_FIX, problem.retry());
            assertTrue(server.requests.isEmpty(), "no request may be sent to an unverified server");
        }
    }

    /**
     * A new cluster's certificate is valid only from the second of its creation. The test server's certificate is valid
     * from the year 2120.
     */
    @Test
    void reportsNotYetValidCertificateAsClockProblem() throws Exception {
        try (FakeApiServer server = FakeApiServer.start("young");
                Fabric8KubernetesApiFactory apis = apis(server.port())) {
            Problem problem =
                    ProblemAssertions.problemOf(apis.open("127.0.0.1", FakeApiServer.kubeconfig("young-ca"))::nodes);
            assertEquals(ProblemCode.API_CERTIFICATE_TIME, problem.code(), problem.detail());
            assertEquals(RetryHint.SOON, problem.retry());
        }
    }

    @Test
    void reportsHtmlResponseAsNotKubernetes() throws Exception {
        try (FakeApiServer server = FakeApiServer.start("server");
                Fabric8KubernetesApiFactory apis = apis(server.port())) {
            server.reply("GET /readyz", 200, "<html>router</html>")
                    .reply("GET /api/v1/nodes", 200, "<html>router</html>");
            assertEquals(
                    ProblemCode.API_NOT_KUBERNETES,
                    ProblemAssertions.problemOf(open(apis)::version).code());
            assertEquals(
                    ProblemCode.API_NOT_KUBERNETES,
                    ProblemAssertions.problemOf(open(apis)::nodes).code());
        }
    }

    /** Happens when the window closes or the cluster is restored while a call is in progress. */
    @Test
    void isUnreachableAfterClose() throws Exception {
        try (FakeApiServer server = FakeApiServer.start("server")) {
            Fabric8KubernetesApiFactory apis = apis(server.port());
            KubernetesApi api = open(apis);
            apis.close();
            Problem problem = ProblemAssertions.problemOf(api::nodes);
            assertEquals(ProblemCode.API_UNREACHABLE, problem.code());
            assertEquals(RetryHint.SOON, problem.retry());
        }
    }

    @Test
    void isUnreachableWhenConnectionIsRefused() throws Exception {
        int port;
        try (ServerSocket free = listen()) {
            port = free.getLocalPort();
        }
        try (Fabric8KubernetesApiFactory apis = apis(port)) {
            assertUnreachable(apis);
        }
    }

    @Test
    void isUnreachableWhenTheConnectionIsReset() throws Exception {
        try (ServerSocket server = listen();
                Fabric8KubernetesApiFactory apis = apis(server.getLocalPort())) {
            Thread.ofVirtual()
                    .start(() -> acceptConnections(server, socket -> {
                        socket.setSoLinger(true, 0);
                        socket.close();
                    }));
            assertUnreachable(apis);
        }
    }

    /** Simulates a server that was cut off: the connection is open but no data arrives. */
    @Test
    void timesOutWhenServerNeverResponds() throws Exception {
        try (ServerSocket server = listen();
                Fabric8KubernetesApiFactory apis =
                        new Fabric8KubernetesApiFactory(server.getLocalPort(), Duration.ofMillis(300))) {
            assertTimeoutPreemptively(Duration.ofSeconds(30), () -> assertUnreachable(apis));
        }
    }

    @Test
    void waitsLongerWithTimeoutScale() throws Exception {
        try (FakeApiServer server = FakeApiServer.start("server");
                Fabric8KubernetesApiFactory apis =
                        new Fabric8KubernetesApiFactory(server.port(), Duration.ofMillis(300))) {
            server.handle("/api/v1", exchange -> {
                new CompletableFuture<>()
                        .completeOnTimeout("late", 1, TimeUnit.SECONDS)
                        .join();
                exchange.sendResponseHeaders(404, -1);
                exchange.close();
            });
            KubernetesApi api = apis.scaledBy(new TimeoutScale(100)).open("127.0.0.1", FakeApiServer.kubeconfig());
            assertEquals(Optional.empty(), api.objects().get(new ObjectRef("v1", "ConfigMap", "default", "notes")));
        }
    }

    /** Simulates a server that loses power in the middle of a response. */
    @Test
    void timesOutWhenResponseStalls() throws Exception {
        try (FakeApiServer server = FakeApiServer.start("server");
                Fabric8KubernetesApiFactory apis =
                        new Fabric8KubernetesApiFactory(server.port(), Duration.ofMillis(300))) {
            CountDownLatch finished = new CountDownLatch(1);
            server.handle("/api/v1", exchange -> {
                exchange.getResponseHeaders().set("Content-Type", "application/json");
                exchange.sendResponseHeaders(200, 1000);
                exchange.getResponseBody().write('{');
                exchange.getResponseBody().flush();
                try {
                    finished.await();
                } catch (InterruptedException closed) {
                    // The test has finished.
                }
            });
            KubernetesManifest notes = new KubernetesManifest(new ObjectRef("v1", "ConfigMap", "default", "notes"), "");
            assertTimeoutPreemptively(Duration.ofSeconds(60), () -> {
                assertUnreachable(apis);
                assertEquals(
                        ProblemCode.API_UNREACHABLE,
                        ProblemAssertions.problemOf(() -> open(apis).findUnchanged(List.of(notes)))
                                .code());
            });
            finished.countDown();
        }
    }

    @Test
    void canBeInterruptedWhileWaiting() throws Exception {
        try (ServerSocket server = listen();
                Fabric8KubernetesApiFactory apis =
                        new Fabric8KubernetesApiFactory(server.getLocalPort(), Duration.ofMinutes(5))) {
            CountDownLatch connected = new CountDownLatch(1);
            Thread.ofVirtual().start(() -> acceptConnections(server, socket -> connected.countDown()));
            KubernetesApi api = open(apis);
            AtomicReference<Throwable> thrown = new AtomicReference<>();
            Thread caller = Thread.ofVirtual().start(() -> {
                try {
                    api.nodes();
                } catch (InterruptedException | ProblemException e) {
                    thrown.set(e);
                }
            });
            connected.await();
            caller.interrupt();
            caller.join(Duration.ofSeconds(30));
            assertEquals(
                    InterruptedException.class,
                    thrown.get() == null ? null : thrown.get().getClass());
        }
    }

    private static void assertUnreachable(Fabric8KubernetesApiFactory apis) {
        Problem problem = ProblemAssertions.problemOf(open(apis)::nodes);
        assertEquals(ProblemCode.API_UNREACHABLE, problem.code());
        assertEquals(RetryHint.SOON, problem.retry());
        assertEquals("127.0.0.1", problem.args().get("address"));
    }

    private static Fabric8KubernetesApiFactory apis(int port) {
        return new Fabric8KubernetesApiFactory(port, Duration.ofMinutes(1));
    }

    private static KubernetesApi open(Fabric8KubernetesApiFactory apis) {
        try {
            return apis.open("127.0.0.1", FakeApiServer.kubeconfig());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (ProblemException e) {
            throw new AssertionError(e);
        }
    }

    private static ServerSocket listen() throws IOException {
        return new ServerSocket(0, 50, InetAddress.ofLiteral("127.0.0.1"));
    }

    private interface SocketAction {
        void accept(Socket socket) throws IOException;
    }

    private static void acceptConnections(ServerSocket server, SocketAction action) {
        try {
            while (true) {
                action.accept(server.accept());
            }
        } catch (IOException closed) {
            // The test has finished.
        }
    }
}
