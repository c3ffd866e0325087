// SPDX-License-Identifier: Apache-2.0
package dev.hearth.adapter.download;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.domain.release.ReleaseFile;
import dev.hearth.port.ArtifactRepository.CachedFile;
import dev.hearth.port.TransferListener;
import dev.hearth.support.VerificationCache;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Random;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.function.Executable;

/**
 * Shared fixtures for the download tests: files with known content, and a cache that does not sleep between retries.
 */
final class DownloadFixtures {
    private DownloadFixtures() {}

    static HttpDownloader downloader(SleepRecordingClock clock) throws Exception {
        SSLContext tls = SSLContext.getDefault();
        return new HttpDownloader(clock, Duration.ofSeconds(20), () -> tls);
    }

    static ArtifactCache cache(Path folder, FirstSeenChecksums firstSeen) throws Exception {
        return new ArtifactCache(
                folder, firstSeen, VerificationCache.inMemory(), downloader(new SleepRecordingClock()));
    }

    static byte[] randomBytes(int seed, int size) {
        byte[] bytes = new byte[size];
        new Random(seed).nextBytes(bytes);
        return bytes;
    }

    static String sha256(byte[] content) throws Exception {
        return HexFormat.of()
                .formatHex(java.security.MessageDigest.getInstance("SHA-256").digest(content));
    }

    static ReleaseFile pinned(String url, byte[] content) throws Exception {
        return new ReleaseFile("k3s v1.0.0 (amd64)", url, sha256(content), null);
    }

    static ReleaseFile published(String url, String checksums) {
        return new ReleaseFile("k3s v1.0.0 (amd64)", url, null, checksums);
    }

    static ReleaseFile withoutChecksum(String url) {
        return new ReleaseFile("k3s v1.0.0 install.sh", url, null, null);
    }

    static CachedFile fetch(ArtifactCache cache, ReleaseFile download) throws Exception {
        return cache.fetch(download, TransferListener.noOp());
    }

    static void assertContent(byte[] content, CachedFile fetched) throws Exception {
        assertEquals(sha256(content), sha256(Files.readAllBytes(fetched.file())));
        assertEquals(sha256(content), fetched.sha256());
        assertEquals(content.length, fetched.size());
    }

    static Problem assertProblem(ProblemCode code, Executable call) {
        ProblemException e = assertThrows(ProblemException.class, call);
        assertEquals(code, e.problem().code(), e.getMessage());
        return e.problem();
    }

    static byte[] withFlippedBit(byte[] content) {
        byte[] other = Arrays.copyOf(content, content.length);
        other[other.length / 2] ^= 1;
        return other;
    }
}
