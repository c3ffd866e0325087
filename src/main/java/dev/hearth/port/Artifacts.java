// SPDX-License-Identifier: Apache-2.0
package dev.hearth.port;

import dev.hearth.domain.cluster.Sources;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.domain.release.Arch;
import dev.hearth.domain.release.Download;
import dev.hearth.domain.release.ImageName;
import dev.hearth.domain.release.Releases;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** The files of the releases, downloaded once and checked always. */
public interface Artifacts {
    /**
     * The versions of a cluster: the mirror's releases.yaml, else the given file, else those that it was built with,
     * else the built-in one.
     *
     * @throws ProblemException RELEASES_UNREADABLE, MIRROR_UNREACHABLE
     */
    Releases releases(Sources sources) throws ProblemException, InterruptedException;

    /**
     * Where an upgrade leads from there: what the cluster was built with gives way to a built-in list that has anything
     * newer.
     *
     * @param own as {@link #releases} says
     */
    default Releases newest(Sources sources, Releases own) throws ProblemException, InterruptedException {
        return own;
    }

    /** A run with these versions has ended well: the cluster keeps them, unless the sources name a list. */
    default void settle(Sources sources, Releases used) throws ProblemException {}

    /** The file in the cache when it is there whole and its sum is right; asks nothing of the network. */
    Optional<Fetched> cached(Download download) throws ProblemException;

    /**
     * The file, downloaded when it must be; a broken download is taken up where it stopped.
     *
     * @throws ProblemException DOWNLOAD_FAILED (Retry.SOON or AFTER_FIX), DOWNLOAD_CORRUPT (Retry.NEVER),
     *     DOWNLOAD_NOT_A_FILE (a web page came instead), CHECKSUM_MISSING
     */
    Fetched fetch(Download download, Transfer transfer) throws ProblemException, InterruptedException;

    /** What was made of files and kept by {@link #keep}, of the same program; it may be lost at any time. */
    default Optional<String> made(String question) {
        return Optional.empty();
    }

    /** @param question all that the text depends on, beside the program */
    default void keep(String question, Supplier<String> text) {}

    /**
     * What is known of a file before it comes. Of the network, its length is asked and the release's own checksum file;
     * what nobody tells is empty, and no failure.
     *
     * @throws ProblemException when the cache or the cluster's sums cannot be read
     */
    Expected expected(Download download) throws ProblemException, InterruptedException;

    /**
     * Bytes that a node pulls for an image, compressed. The registry is asked once and the answer kept; what nobody
     * tells is empty, and no failure.
     *
     * @param endpoints that the plan names for the image's registry, asked first
     */
    Optional<Long> imageSize(ImageName image, Arch arch, List<String> endpoints) throws InterruptedException;

    /** How fast the last large file came from where this one is, in bytes a second; empty when none did. */
    Optional<Long> speed(Download download);

    /**
     * @param sha256 64 hex digits
     * @param size bytes
     * @param here whether it is in the cache, so that it is not downloaded again
     */
    record Expected(Optional<String> sha256, Optional<Long> size, Provenance provenance, boolean here) {}

    /**
     * @param sha256 64 hex digits
     * @param size bytes
     * @param provenance how the sum is known
     */
    record Fetched(Path file, String sha256, long size, Provenance provenance) {
        public Expected expected() {
            return new Expected(Optional.of(sha256), Optional.of(size), provenance, true);
        }
    }

    /** How a checksum is known. */
    enum Provenance {
        /** It stands in releases.yaml. */
        PINNED,
        /** The release's own checksum file says so. */
        PUBLISHED,
        /** Nobody publishes one: that of the first download, kept and compared from then on. */
        FIRST_SEEN
    }
}
