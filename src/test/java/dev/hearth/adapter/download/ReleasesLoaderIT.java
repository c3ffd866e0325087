// SPDX-License-Identifier: Apache-2.0
package dev.hearth.adapter.download;

import static dev.hearth.adapter.download.DownloadFixtures.assertProblem;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearth.domain.cluster.DownloadSources;
import dev.hearth.domain.problem.FieldPath;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.domain.problem.RetryHint;
import dev.hearth.domain.release.Releases;
import dev.hearth.support.VerificationCache;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ReleasesLoaderIT {
    private static final String RELEASES_TEMPLATE = """
            schema: 1
            k3s: {version: %s, installer: {url: files/install.sh}, binary: {arm64: {url: "https://github.com/k3s-arm64"}}}
            kube-vip: {version: v1, image: vip}
            """;

    @TempDir
    private Path folder;

    private LoopbackFileServer server;

    @BeforeEach
    void start() throws Exception {
        server = LoopbackFileServer.plain();
    }

    @AfterEach
    void stop() {
        server.close();
    }

    @Test
    void prefersReleasesFileOfMirror() throws Exception {
        server.serveText("/mirror/releases.yaml", RELEASES_TEMPLATE.formatted("v1-mirror"));
        Path customFile = Files.writeString(folder.resolve("mine.yaml"), RELEASES_TEMPLATE.formatted("v1-mine"));
        for (String mirror : new String[] {server.url("/mirror"), server.url("/mirror/")}) {
            Releases releases = read(mirror, customFile.toString());
            assertEquals("v1-mirror", releases.k3s().version());
            assertEquals(
                    server.url("/mirror/files/install.sh"),
                    releases.k3s().installer().url());
        }
    }

    @Test
    void acceptsFolderAsMirror() throws Exception {
        Files.writeString(folder.resolve("releases.yaml"), RELEASES_TEMPLATE.formatted("v1-folder"));
        for (String mirror : new String[] {folder.toString(), folder.toUri().toString()}) {
            Releases releases = read(mirror, null);
            assertEquals("v1-folder", releases.k3s().version());
            assertEquals(
                    folder.resolve("files/install.sh"),
                    Path.of(URI.create(releases.k3s().installer().url())));
        }
    }

    @Test
    void prefersCustomFileOverBuiltIn() throws Exception {
        Path customFile = Files.writeString(folder.resolve("mine.yaml"), RELEASES_TEMPLATE.formatted("v1-mine"));
        Releases releases = read(null, customFile.toString());
        assertEquals("v1-mine", releases.k3s().version());
        assertEquals(
                folder.resolve("files/install.sh"),
                Path.of(URI.create(releases.k3s().installer().url())));
    }

    /** The versions that an older Hearth installed stay in effect until an upgrade succeeds. */
    @Test
    void clusterKeepsReleasesItWasBuiltWith() throws Exception {
        ArtifactCache cache = new ArtifactCache(
                folder.resolve("cache"), folder, VerificationCache.inMemory(), new SleepRecordingClock());
        Path clusterFile = folder.resolve("releases.yaml");
        Releases builtIn = cache.loadReleases(DownloadSources.upstream());
        assertFalse(Files.exists(clusterFile));
        cache.recordReleases(DownloadSources.upstream(), builtIn);
        String text = Files.readString(clusterFile);
        assertTrue(text.startsWith("# SPDX"), "the saved file must be a verbatim copy of the built-in one");

        Files.writeString(clusterFile, text.replace("v1.2.4", "v1.2.3"));
        Releases older = cache.loadReleases(DownloadSources.upstream());
        assertEquals("v1.2.3", older.kubeVip().version());
        cache.recordReleases(DownloadSources.upstream(), older);
        assertEquals(older, cache.loadReleases(DownloadSources.upstream()));
        assertEquals(Map.of("kube-vip", "v1.2.4"), older.findNewerIn(builtIn));
        assertEquals(builtIn, cache.newestReleases(DownloadSources.upstream(), older));
        Path customFile = Files.writeString(folder.resolve("mine.yaml"), RELEASES_TEMPLATE.formatted("v1-mine"));
        assertEquals(
                "v1-mine",
                cache.loadReleases(new DownloadSources(null, customFile.toString(), new TreeMap<>()))
                        .k3s()
                        .version());

        Files.writeString(clusterFile, text.replace("v1.2.4", "v1.10.0"));
        Releases newer = cache.loadReleases(DownloadSources.upstream());
        assertEquals(
                newer,
                cache.newestReleases(DownloadSources.upstream(), newer),
                "an older Hearth release must not downgrade the cluster");
        cache.recordReleases(DownloadSources.upstream(), builtIn);
        assertEquals(text, Files.readString(clusterFile));
    }

    @Test
    void rewritesUrlsForMirrorWithoutReleasesFile() throws Exception {
        Path customFile = Files.writeString(folder.resolve("mine.yaml"), RELEASES_TEMPLATE.formatted("v1-mine"));
        Releases.K3s k3s = read(server.url("/mirror"), customFile.toString()).k3s();
        assertEquals(
                server.url("/mirror/github.com/k3s-arm64"),
                k3s.binary().values().iterator().next().url());
        assertTrue(read(server.url("/"), null)
                .k3s()
                .installer()
                .url()
                .startsWith(server.url("/raw.githubusercontent.com/")));
    }

    @Test
    void rejectsHtmlResponseFromMirror() {
        server.serveText("/releases.yaml", "<!doctype html><title>It works!</title>");
        Problem problem = assertProblem(ProblemCode.RELEASES_UNREADABLE, () -> read(server.url("/"), null));
        assertEquals(server.url("/releases.yaml"), problem.args().get("source"));
        assertEquals("text/html", problem.detail());
        assertEquals(FieldPath.of("mirror"), problem.field());
    }

    @Test
    void reportsMirrorFailureOnMirrorField() {
        server.serveStatus("/releases.yaml", 500);
        Problem busy = assertProblem(ProblemCode.MIRROR_UNREACHABLE, () -> read(server.url("/"), null));
        assertEquals(server.url("/"), busy.args().get("mirror"));
        assertEquals("HTTP 500", busy.detail());
        assertEquals(RetryHint.SOON, busy.retry());
        assertEquals(FieldPath.of("mirror"), busy.field());
        server.serveStatus("/releases.yaml", 403);
        assertEquals(
                RetryHint.AFTER_FIX,
                assertProblem(ProblemCode.MIRROR_UNREACHABLE, () -> read(server.url("/"), null))
                        .retry());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"ftp://host/", "http://", "https://me:secret@host/", "http://a b/", "/no/such/folder", "nul\0l"})
    void rejectsInvalidMirrorWithoutLeakingPassword(String mirror) {
        Problem problem = assertProblem(ProblemCode.MIRROR_UNREACHABLE, () -> read(mirror, null));
        assertEquals(FieldPath.of("mirror"), problem.field());
        assertTrue(!(problem.args() + problem.detail()).contains("secret"), problem.toString());
    }

    @Test
    void reportsUnreadableCustomFileOnReleasesField() throws Exception {
        Path garbageFile = folder.resolve("noise.yaml");
        Files.write(garbageFile, DownloadFixtures.randomBytes(3, 10_000_000));
        for (String customFile : new String[] {
            garbageFile.toString(), folder.resolve("absent.yaml").toString(), folder.toString(), "nul\0l"
        }) {
            Problem problem = assertProblem(ProblemCode.RELEASES_UNREADABLE, () -> read(null, customFile));
            assertEquals(FieldPath.of("releases"), problem.field());
        }
    }

    @Test
    void rejectsOversizedReleasesFile() {
        server.on("/releases.yaml", exchange -> {
            exchange.sendResponseHeaders(200, 10_000_000);
            exchange.getResponseBody().write(new byte[10_000_000]);
        });
        assertProblem(ProblemCode.MIRROR_UNREACHABLE, () -> read(server.url("/"), null));
    }

    private static Releases read(@Nullable String mirror, @Nullable String releases) throws Exception {
        return new ReleasesLoader(DownloadFixtures.downloader(new SleepRecordingClock()))
                .read(new DownloadSources(mirror, releases, new TreeMap<>()));
    }
}
