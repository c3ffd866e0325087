// SPDX-License-Identifier: Apache-2.0
package dev.hearth.adapter.download;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.dataformat.yaml.YAMLFactory;
import com.fasterxml.jackson.dataformat.yaml.YAMLGenerator;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.support.AtomicFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Stores the checksums recorded at first download in {@code lock.yaml} in a cluster's folder. A corrupt file is an
 * error, because ignoring it would trust new downloads unchecked.
 */
public final class ChecksumLockFile implements FirstSeenChecksums {
    private static final int SCHEMA = 1;
    private static final YAMLMapper YAML = new YAMLMapper(YAMLFactory.builder()
            .enable(YAMLGenerator.Feature.MINIMIZE_QUOTES)
            .disable(YAMLGenerator.Feature.WRITE_DOC_START_MARKER)
            .build());
    private final Path file;

    public ChecksumLockFile(Path file) {
        this.file = file;
    }

    record Document(int schema, @Nullable SortedMap<String, FileEntry> files) {}

    record FileEntry(String url, String sha256) {}

    @Override
    public synchronized Optional<String> findSha256(String name) throws ProblemException {
        return Optional.ofNullable(read().get(name)).map(FileEntry::sha256);
    }

    @Override
    public synchronized void record(String name, String url, String sha256) throws ProblemException {
        SortedMap<String, FileEntry> files = read();
        if (files.putIfAbsent(name, new FileEntry(url, sha256)) != null) {
            return;
        }
        try {
            AtomicFile.replace(
                    file, YAML.writeValueAsString(new Document(SCHEMA, files)).getBytes(StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw DiskSpaceCheck.toProblem(file, e);
        }
    }

    private SortedMap<String, FileEntry> read() throws ProblemException {
        if (!Files.exists(file)) {
            return new TreeMap<>();
        }
        try {
            Document content = YAML.readValue(Files.readString(file), Document.class);
            if (content == null || content.files() == null) {
                throw corruptFileError("empty", null);
            }
            if (content.schema() > SCHEMA) {
                throw Problem.blocking(ProblemCode.STORE_NEWER)
                        .withArg("path", file)
                        .withArg("found", content.schema())
                        .withArg("required", SCHEMA)
                        .asException();
            }
            for (FileEntry entry : content.files().values()) {
                if (entry == null || entry.sha256() == null || !entry.sha256().matches("[0-9a-f]{64}")) {
                    throw corruptFileError("sha256", null);
                }
            }
            return new TreeMap<>(content.files());
        } catch (JsonProcessingException e) {
            throw corruptFileError(e.getOriginalMessage(), e);
        } catch (IOException e) {
            throw corruptFileError(String.valueOf(e.getMessage()), e);
        }
    }

    private ProblemException corruptFileError(String detail, @Nullable Exception cause) {
        Map<String, String> args = Map.of("path", file.toString(), "kept", file.toString());
        return Problem.blocking(ProblemCode.STORE_CORRUPT, args)
                .withDetail(detail)
                .asException(cause);
    }
}
