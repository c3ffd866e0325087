// SPDX-License-Identifier: Apache-2.0
package dev.hearth.adapter.download;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.json.JsonMapper;
import dev.hearth.domain.checksum.Sha256;
import dev.hearth.support.AtomicFile;
import dev.hearth.support.VerificationCache;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import org.jspecify.annotations.Nullable;

/**
 * The on-disk cache: {@code content/<sha256>}, {@code index/<sha256 of the URL>.json}, and {@code part/} for incomplete
 * downloads.
 *
 * <p>A file's checksum is computed once per process, and again if its size or modification time changes. For a large
 * file, later processes reuse the result too, because the node that receives the file verifies it anyway.
 */
final class ContentAddressedStore {
    private static final JsonMapper JSON = new JsonMapper();
    private final Path root;
    /** Files of this size or larger take too long to hash on every start of Hearth. */
    private static final long LARGE_FILE_BYTES = 8 << 20;

    private final VerificationCache verificationCache;
    private final ConcurrentMap<Path, ComputedChecksum> computedChecksums = new ConcurrentHashMap<>();

    ContentAddressedStore(Path root, VerificationCache verificationCache) {
        this.root = root;
        this.verificationCache = verificationCache;
    }

    /** @param checksums the URL of the published checksum file that listed this checksum, or null if none did */
    record IndexEntry(String url, String sha256, @Nullable String checksums) {}

    private record ComputedChecksum(long size, FileTime time, String sha256) {}

    PartialDownload partialFile(String url) throws IOException {
        return new PartialDownload(Files.createDirectories(root.resolve("part")).resolve(Sha256.hexOf(url)));
    }

    DownloadLocks.Handle lock(String url) throws IOException, InterruptedException {
        return DownloadLocks.acquire(
                Files.createDirectories(root.resolve("part")).resolve(Sha256.hexOf(url) + ".lock"));
    }

    /** Returns the index entry for the URL, or empty if it is missing or corrupt. */
    Optional<IndexEntry> findIndexEntry(String url) throws IOException {
        Path indexFile = indexPath(url);
        if (!Files.exists(indexFile)) {
            return Optional.empty();
        }
        try {
            return Optional.ofNullable(JSON.readValue(Files.readAllBytes(indexFile), IndexEntry.class))
                    .filter(entry -> url.equals(entry.url()) && entry.sha256() != null);
        } catch (JsonProcessingException e) {
            return Optional.empty();
        }
    }

    void writeIndexEntry(IndexEntry entry) throws IOException {
        AtomicFile.replace(indexPath(entry.url()), JSON.writeValueAsBytes(entry));
    }

    /** Returns the file with the checksum if it exists and still matches. A file that does not match is deleted. */
    Optional<Path> findVerified(String sha256) throws IOException {
        Path file = root.resolve("content").resolve(sha256);
        if (!Files.isRegularFile(file)) {
            return Optional.empty();
        }
        if (checksum(file).equals(sha256)) {
            return Optional.of(file);
        }
        Files.delete(file);
        return Optional.empty();
    }

    /** Moves a completed download into the store, named by its checksum. */
    Path store(PartialDownload part, String sha256) throws IOException {
        Path file = Files.createDirectories(root.resolve("content")).resolve(sha256);
        AtomicFile.moveDurably(part.file(), file);
        part.markCompleted();
        computedChecksums.put(file, new ComputedChecksum(Files.size(file), Files.getLastModifiedTime(file), sha256));
        return file;
    }

    private String checksum(Path file) throws IOException {
        long size = Files.size(file);
        FileTime time = Files.getLastModifiedTime(file);
        ComputedChecksum cached = computedChecksums.get(file);
        if (cached != null && cached.size() == size && cached.time().equals(time)) {
            return cached.sha256();
        }
        String name = String.valueOf(file.getFileName());
        String key = Sha256.hexOfParts(
                List.of("file", file.toAbsolutePath().toString(), String.valueOf(size), time.toString(), name));
        boolean large = size >= LARGE_FILE_BYTES;
        String checksum = large && verificationCache.contains(key) ? name : FileChecksums.sha256(file);
        if (large && checksum.equals(name)) {
            verificationCache.add(key);
        }
        computedChecksums.put(file, new ComputedChecksum(size, time, checksum));
        return checksum;
    }

    private Path indexPath(String url) {
        return root.resolve("index").resolve(Sha256.hexOf(url) + ".json");
    }
}
