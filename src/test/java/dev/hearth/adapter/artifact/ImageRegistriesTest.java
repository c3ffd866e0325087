// SPDX-License-Identifier: Apache-2.0
package dev.hearth.adapter.artifact;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import com.sun.net.httpserver.HttpExchange;
import dev.hearth.domain.release.Arch;
import dev.hearth.domain.release.ImageName;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A registry as its specification has it, on loopback. */
class ImageRegistriesTest {
    private static final String INDEX = """
            {"schemaVersion":2,"manifests":[
              {"digest":"sha256:aa","platform":{"os":"linux","architecture":"arm64"}},
              {"digest":"sha256:bb","platform":{"os":"linux","architecture":"amd64"}},
              {"digest":"sha256:cc","platform":{"os":"unknown","architecture":"unknown"}}]}""";
    private static final ImageName IMAGE = ImageName.of("registry.invalid/home/app:v1");
    private LoopbackServer server;
    private ImageRegistries registries;

    @BeforeEach
    void open() throws Exception {
        server = LoopbackServer.plain();
        registries = new ImageRegistries(Desk.web(new FakeClock()));
    }

    @AfterEach
    void close() {
        server.close();
    }

    private Optional<Long> size(Arch arch) throws InterruptedException {
        return registries.size(IMAGE, arch, List.of(server.url("/")));
    }

    @Test
    void theManifestOfTheNodesProcessorNamesTheCompressedLayers() throws Exception {
        server.text("/v2/home/app/manifests/v1", INDEX);
        server.text(
                "/v2/home/app/manifests/sha256:bb",
                "{\"config\":{\"size\":7},\"layers\":[{\"size\":1000},{\"size\":5000000000}]}");
        server.text("/v2/home/app/manifests/sha256:aa", "{\"config\":{\"size\":1},\"layers\":[]}");
        assertEquals(Optional.of(5_000_001_007L), size(Arch.AMD64));
        assertEquals(Optional.of(1L), size(Arch.ARM64));
    }

    @Test
    void whoIsNobodyInParticularGetsAToken() throws Exception {
        server.text("/token", "{\"token\":\"for-all\"}");
        server.on("/v2/home/app/manifests/v1", exchange -> {
            if ("Bearer for-all".equals(exchange.getRequestHeaders().getFirst("Authorization"))) {
                LoopbackServer.send(
                        exchange, "{\"config\":{\"size\":1},\"layers\":[{\"size\":41}]}".getBytes(), "", 1000);
            } else {
                refuse(
                        exchange,
                        "Bearer realm=\"" + server.url("/token")
                                + "\",service=\"home\",scope=\"repository:home/app:pull\"");
            }
        });
        assertEquals(Optional.of(42L), size(Arch.AMD64));
        assertEquals(List.of("/v2/home/app/manifests/v1", "/token", "/v2/home/app/manifests/v1"), server.asked);
    }

    @Test
    void anAnswerThatStopsHalfWayTellsNothing() throws Exception {
        CountDownLatch end = new CountDownLatch(1);
        server.on("/v2/home/app/manifests/v1", exchange -> {
            LoopbackServer.send(exchange, INDEX.getBytes(), "", 20);
            ArtifactCacheTest.await(end);
        });
        SSLContext usual = SSLContext.getDefault();
        registries = new ImageRegistries(new Web(new FakeClock(), Duration.ofMillis(300), () -> usual));
        assertEquals(Optional.empty(), assertTimeoutPreemptively(Duration.ofSeconds(60), () -> size(Arch.AMD64)));
        end.countDown();
    }

    private static void refuse(HttpExchange exchange, String challenge) throws IOException {
        exchange.getResponseHeaders().set("WWW-Authenticate", challenge);
        exchange.sendResponseHeaders(401, -1);
    }

    /** The registry itself does not exist: who is offline learns that nothing is known, and soon. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {"<html>hello</html>", "{}", "{\"manifests\":[]}", "{\"layers\":3}", "[", "''"})
    void whatIsNoManifestTellsNothing(String page) throws Exception {
        server.text("/v2/home/app/manifests/v1", page);
        assertEquals(Optional.empty(), size(Arch.AMD64));
    }

    @ParameterizedTest
    @CsvSource({"Basic realm=\"x\"", "Bearer realm=\"file:///etc/passwd\"", "''", "Bearer realm=\"http://[\""})
    void aStrangeChallengeIsLeft(String challenge) throws Exception {
        server.on("/v2/home/app/manifests/v1", exchange -> refuse(exchange, challenge));
        assertEquals(Optional.empty(), size(Arch.AMD64));
    }

    @ParameterizedTest
    @CsvSource({
        "traefik:v3,docker.io,library/traefik,v3", "docker.io/library/traefik:v3,docker.io,library/traefik,v3",
                "rancher/pause,docker.io,rancher/pause,latest",
        "ghcr.io/kube-vip/kube-vip:v1,ghcr.io,kube-vip/kube-vip,v1",
                "localhost:5000/a/b@sha256:0f,localhost:5000,a/b,sha256:0f",
                "quay.io/x/y:v1@sha256:0f,quay.io,x/y,sha256:0f"
    })
    void namesAreReadAsContainerRuntimesDo(String image, String registry, String path, String reference) {
        assertEquals(new ImageName(registry, path, reference), ImageName.of(image));
    }
}
