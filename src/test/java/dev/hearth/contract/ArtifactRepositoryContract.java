// SPDX-License-Identifier: Apache-2.0
package dev.hearth.contract;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearth.domain.cluster.DownloadSources;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.domain.problem.RetryHint;
import dev.hearth.domain.release.ReleaseFile;
import dev.hearth.port.ArtifactRepository;
import dev.hearth.port.ArtifactRepository.CachedFile;
import dev.hearth.port.ArtifactRepository.ChecksumSource;
import dev.hearth.port.ArtifactRepository.DownloadInfo;
import dev.hearth.port.TransferListener;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

/** Contract tests for every {@link ArtifactRepository}, real or simulated. */
public abstract class ArtifactRepositoryContract {
    protected abstract ArtifactRepository artifacts();

    /** Returns one valid, available download for each source of checksums. */
    protected abstract Map<ChecksumSource, ReleaseFile> downloadsByProvenance();

    /** Sets whether every download has content that does not match its checksum. */
    protected abstract void setDownloadsCorrupt(boolean on);

    @Test
    protected void releasesListK3sAndKubeVip() throws Exception {
        var releases = artifacts().loadReleases(DownloadSources.upstream());
        assertFalse(releases.k3s().version().isEmpty());
        assertFalse(releases.k3s().binary().isEmpty());
        assertFalse(releases.kubeVip().image().isEmpty());
    }

    @Test
    protected void fetchesFileOnceThenServesItFromCache() throws Exception {
        assertEquals(
                Map.of(ChecksumSource.PINNED, 1, ChecksumSource.PUBLISHED, 1, ChecksumSource.FIRST_SEEN, 1)
                        .keySet(),
                downloadsByProvenance().keySet());
        Map<ChecksumSource, CachedFile> first = new EnumMap<>(ChecksumSource.class);
        for (Map.Entry<ChecksumSource, ReleaseFile> file :
                downloadsByProvenance().entrySet()) {
            assertEquals(Optional.empty(), artifacts().findCached(file.getValue()));
            List<Long> progress = new ArrayList<>();
            CachedFile fetched = artifacts().fetch(file.getValue(), (bytes, total) -> {
                progress.add(bytes);
                assertTrue(bytes <= total, bytes + " of " + total);
            });
            assertEquals(file.getKey(), fetched.checksumSource());
            assertTrue(fetched.sha256().matches("[0-9a-f]{64}"), fetched.sha256());
            assertTrue(Files.isRegularFile(fetched.file()));
            assertEquals(progress.stream().sorted().toList(), progress);
            assertEquals(fetched.size(), progress.getLast());
            first.put(file.getKey(), fetched);
        }
        for (Map.Entry<ChecksumSource, ReleaseFile> file :
                downloadsByProvenance().entrySet()) {
            assertEquals(Optional.of(first.get(file.getKey())), artifacts().findCached(file.getValue()));
            assertEquals(first.get(file.getKey()), artifacts().fetch(file.getValue(), TransferListener.noOp()));
        }
    }

    @Test
    protected void reportsExpectedSizeAndChecksumWithoutDownloading() throws Exception {
        for (Map.Entry<ChecksumSource, ReleaseFile> file :
                downloadsByProvenance().entrySet()) {
            DownloadInfo before = artifacts().describe(file.getValue());
            assertEquals(Optional.empty(), artifacts().findCached(file.getValue()));
            CachedFile fetched = artifacts().fetch(file.getValue(), TransferListener.noOp());
            assertEquals(
                    new DownloadInfo(
                            Optional.of(fetched.sha256())
                                    .filter(checksum -> file.getKey() != ChecksumSource.FIRST_SEEN),
                            Optional.of(fetched.size()),
                            file.getKey(),
                            false),
                    before);
            assertEquals(fetched.toDownloadInfo(), artifacts().describe(file.getValue()));
        }
    }

    @Test
    protected void rejectsAndDiscardsFileWithWrongChecksum() throws Exception {
        for (ChecksumSource provenance : List.of(ChecksumSource.PINNED, ChecksumSource.PUBLISHED)) {
            ReleaseFile file = downloadsByProvenance().get(provenance);
            setDownloadsCorrupt(true);
            Problem problem = assertThrows(
                            ProblemException.class, () -> artifacts().fetch(file, TransferListener.noOp()))
                    .problem();
            assertEquals(ProblemCode.DOWNLOAD_CORRUPT, problem.code());
            assertEquals(RetryHint.NEVER, problem.retry());
            assertEquals(file.url(), problem.args().get("url"));
            assertTrue(
                    problem.args().keySet().containsAll(List.of("found", "required")),
                    problem.args().toString());
            assertEquals(Optional.empty(), artifacts().findCached(file));

            setDownloadsCorrupt(false);
            assertEquals(
                    provenance, artifacts().fetch(file, TransferListener.noOp()).checksumSource());
        }
    }

    @Test
    protected void interruptedDownloadIsNotCachedAndSucceedsOnRetry() throws Exception {
        ReleaseFile file = downloadsByProvenance().get(ChecksumSource.PINNED);
        Thread reader = Thread.currentThread();
        AtomicBoolean stopped = new AtomicBoolean();
        assertThrows(
                InterruptedException.class,
                () -> artifacts().fetch(file, (bytes, total) -> {
                    // More progress may be reported before the reader notices the interrupt.
                    if (stopped.compareAndSet(false, true)) {
                        reader.interrupt();
                    }
                }));
        assertFalse(Thread.interrupted());
        assertEquals(Optional.empty(), artifacts().findCached(file));
        assertTrue(Files.exists(artifacts().fetch(file, TransferListener.noOp()).file()));
    }
}
