// SPDX-License-Identifier: Apache-2.0
package dev.hearth.adapter.download;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import com.sun.net.httpserver.HttpExchange;
import dev.hearth.domain.release.Arch;
import dev.hearth.domain.release.ImageName;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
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

/** Tests against a loopback registry that follows the OCI distribution specification. */
class ImageSizeLookupIT {
    private static final String INDEX = """
            {"schemaVersion":2,"manifests":[
              {"digest":"sha256:aa","platform":{"os":"linux","architecture":"arm64"}},
              {"digest":"sha256:bb","platform":{"os":"linux","architecture":"amd64"}},
              {"digest":"sha256:cc","platform":{"os":"unknown","architecture":"unknown"}}]}""";
    private static final ImageName IMAGE = ImageName.of("registry.invalid/home/app:v1");
    private LoopbackFileServer server;
    private ImageSizeLookup lookup;

    @BeforeEach
    void open() throws Exception {
        server = LoopbackFileServer.plain();
        lookup = new ImageSizeLookup(DownloadFixtures.downloader(new SleepRecordingClock()));
    }

    @AfterEach
    void close() {
        server.close();
    }

    private Optional<Long> size(Arch arch) throws InterruptedException {
        return lookup.size(IMAGE, arch, List.of(server.url("/")));
    }

    @Test
    void sumsLayerSizesForNodeArchitecture() throws Exception {
        server.serveText("/v2/home/app/manifests/v1", INDEX);
        server.serveText(
                "/v2/home/app/manifests/sha256:bb",
                "{\"config\":{\"size\":7},\"layers\":[{\"size\":1000},{\"size\":5000000000}]}");
        server.serveText("/v2/home/app/manifests/sha256:aa", "{\"config\":{\"size\":1},\"layers\":[]}");
        assertEquals(Optional.of(5_000_001_007L), size(Arch.AMD64));
        assertEquals(Optional.of(1L), size(Arch.ARM64));
    }

    @Test
    void fetchesAnonymousToken() throws Exception {
        server.serveText("/token", "{\"token\":\"for-all\"}");
        server.on("/v2/home/app/manifests/v1", exchange -> {
            if ("Bearer for-all".equals(exchange.getRequestHeaders().getFirst("Authorization"))) {
                LoopbackFileServer.send(
                        exchange,
                        "{\"config\":{\"size\":1},\"layers\":[{\"size\":41}]}".getBytes(StandardCharsets.UTF_8),
                        "",
                        1000);
            } else {
                sendChallenge(
                        exchange,
                        "Bearer realm=\"" + server.url("/token")
                                + "\",service=\"home\",scope=\"repository:home/app:pull\"");
            }
        });
        assertEquals(Optional.of(42L), size(Arch.AMD64));
        assertEquals(List.of("/v2/home/app/manifests/v1", "/token", "/v2/home/app/manifests/v1"), server.requests);
    }

    @Test
    void returnsEmptyWhenResponseStalls() throws Exception {
        CountDownLatch end = new CountDownLatch(1);
        server.on("/v2/home/app/manifests/v1", exchange -> {
            LoopbackFileServer.send(exchange, INDEX.getBytes(StandardCharsets.UTF_8), "", 20);
            ArtifactCacheIT.await(end);
        });
        SSLContext defaultTls = SSLContext.getDefault();
        lookup = new ImageSizeLookup(
                new HttpDownloader(new SleepRecordingClock(), Duration.ofMillis(300), () -> defaultTls));
        assertEquals(Optional.empty(), assertTimeoutPreemptively(Duration.ofSeconds(60), () -> size(Arch.AMD64)));
        end.countDown();
    }

    private static void sendChallenge(HttpExchange exchange, String challenge) throws IOException {
        exchange.getResponseHeaders().set("WWW-Authenticate", challenge);
        exchange.sendResponseHeaders(401, -1);
    }

    /** The upstream registry does not exist, so this also checks that an offline lookup returns empty quickly. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {"<html>hello</html>", "{}", "{\"manifests\":[]}", "{\"layers\":3}", "[", "''"})
    void returnsEmptyForInvalidManifest(String body) throws Exception {
        server.serveText("/v2/home/app/manifests/v1", body);
        assertEquals(Optional.empty(), size(Arch.AMD64));
    }

    @ParameterizedTest
    @CsvSource({"Basic realm=\"x\"", "Bearer realm=\"file:///etc/passwd\"", "''", "Bearer realm=\"http://[\""})
    void returnsEmptyForUnsupportedChallenge(String challenge) throws Exception {
        server.on("/v2/home/app/manifests/v1", exchange -> sendChallenge(exchange, challenge));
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
    void parsesImageNamesLikeContainerRuntimes(String image, String registry, String path, String reference) {
        assertEquals(new ImageName(registry, path, reference), ImageName.of(image));
    }
}
