// SPDX-License-Identifier: Apache-2.0
package dev.hearth.domain.problem;

/** Indicates when a retry is worthwhile. */
public enum RetryHint {
    /** The failure is transient, such as a lost connection or a busy server. The engine retries automatically. */
    SOON,
    /** A retry helps only after the user fixes the cause, such as a wrong password or a full disk. */
    AFTER_FIX,
    /**
     * Never retried automatically, because continuing could do harm, as with a changed host key or a corrupt download.
     */
    NEVER
}
