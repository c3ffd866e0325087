// SPDX-License-Identifier: Apache-2.0
package dev.hearth.support;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Caches successful verifications, keyed by a SHA-256 (64 hex digits) of all their inputs, so an entry can never become
 * stale. Repeating a verification takes seconds. If an entry is lost, the verification is simply repeated once.
 * Implementations are thread-safe.
 */
public interface VerificationCache {
    boolean contains(String key);

    void add(String key);

    /** Returns a cache that lasts only for this process. */
    static VerificationCache inMemory() {
        Set<String> keys = ConcurrentHashMap.newKeySet();
        return new VerificationCache() {
            @Override
            public boolean contains(String key) {
                return keys.contains(key);
            }

            @Override
            public void add(String key) {
                keys.add(key);
            }
        };
    }
}
