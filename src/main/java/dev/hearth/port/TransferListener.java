// SPDX-License-Identifier: Apache-2.0
package dev.hearth.port;

/** Receives the progress of an upload or download. */
@FunctionalInterface
public interface TransferListener {
    /**
     * Reports the bytes transferred so far.
     *
     * @param total the total size in bytes; -1 if unknown
     */
    void onProgress(long bytes, long total);

    static TransferListener noOp() {
        return (bytes, total) -> {};
    }
}
