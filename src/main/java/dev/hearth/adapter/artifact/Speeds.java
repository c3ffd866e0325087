// SPDX-License-Identifier: Apache-2.0
package dev.hearth.adapter.artifact;

import dev.hearth.port.AtomicFile;
import dev.hearth.port.Transfer;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.LongSupplier;

/**
 * How fast files came from each server, in bytes a second: a note each, written over by the next file. Losing one costs
 * a wider guess at how long a run will take.
 */
final class Speeds {
    /** Fewer bytes tell more of the connection's beginning than of its speed. */
    static final long ENOUGH = 4_000_000;

    private static final double SECOND = 1e9;
    private final Path folder;
    private final LongSupplier nanos;

    /** @param nanos a clock that only goes forward */
    Speeds(Path folder, LongSupplier nanos) {
        this.folder = folder;
        this.nanos = nanos;
    }

    Optional<Long> of(URI uri) {
        try {
            return Optional.of(Long.parseLong(Files.readString(note(uri)).strip()))
                    .filter(speed -> speed > 0);
        } catch (IOException | NumberFormatException e) {
            return Optional.empty();
        }
    }

    /**
     * Hears what the given one hears, and notes the speed when the file is whole; what was there before it began does
     * not count.
     */
    Transfer measuring(URI uri, Transfer transfer) {
        if (!Addresses.web(uri)) {
            return transfer;
        }
        return new Transfer() {
            private long first = -1;
            private long began;

            @Override
            public synchronized void moved(long bytes, long total) {
                if (first < 0) {
                    first = bytes;
                    began = nanos.getAsLong();
                } else if (bytes == total && bytes - first >= ENOUGH) {
                    note(uri, (long) ((bytes - first) * SECOND / Math.max(1, nanos.getAsLong() - began)));
                }
                transfer.moved(bytes, total);
            }
        };
    }

    private void note(URI uri, long speed) {
        try {
            Files.createDirectories(folder);
            AtomicFile.replace(note(uri), String.valueOf(speed).getBytes(StandardCharsets.UTF_8));
        } catch (IOException e) {
            // The file itself came, and that is what was asked for.
        }
    }

    private Path note(URI uri) {
        return folder.resolve(Sha256.of(String.valueOf(uri.getHost())));
    }
}
