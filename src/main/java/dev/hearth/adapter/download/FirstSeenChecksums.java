// SPDX-License-Identifier: Apache-2.0
package dev.hearth.adapter.download;

import dev.hearth.domain.problem.ProblemException;
import java.util.Optional;

/**
 * Stores the checksum of the first download of each file that has no published checksum (trust on first use). Each
 * cluster has its own store.
 */
public interface FirstSeenChecksums {
    /**
     * @param name the download's name including its version, so that a mirror's copy must equal the upstream file
     * @return 64 hex digits
     * @throws ProblemException STORE_CORRUPT, STORE_NEWER, STORE_UNWRITABLE
     */
    Optional<String> findSha256(String name) throws ProblemException;

    /** Records the checksum of a first download. An existing record is not replaced. */
    void record(String name, String url, String sha256) throws ProblemException;

    /** Returns a store that records nothing, so every download counts as the first. */
    static FirstSeenChecksums none() {
        return new FirstSeenChecksums() {
            @Override
            public Optional<String> findSha256(String name) {
                return Optional.empty();
            }

            @Override
            public void record(String name, String url, String sha256) {}
        };
    }
}
