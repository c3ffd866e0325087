// SPDX-License-Identifier: Apache-2.0
package dev.hearth.port;

import dev.hearth.domain.problem.Problem;
import java.time.Duration;

/** Receives the progress of an upload or download. */
@FunctionalInterface
public interface TransferListener {
    /**
     * Reports the bytes transferred so far.
     *
     * @param total the total size in bytes; -1 if unknown
     */
    void onProgress(long bytes, long total);

    /** Reports why no data is being transferred. The transfer continues, and further progress ends the stall. */
    default void onStall(Problem cause) {}

    /** Reports a failed attempt, which is repeated after the pause. */
    default void onRetry(Problem cause, Duration pause) {}

    static TransferListener noOp() {
        return (bytes, total) -> {};
    }
}
