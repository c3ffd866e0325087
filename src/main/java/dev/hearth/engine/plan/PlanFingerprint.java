// SPDX-License-Identifier: Apache-2.0
package dev.hearth.engine.plan;

import dev.hearth.domain.checksum.Sha256;
import java.util.Collection;

/** Computes the first 16 hex digits of the SHA-256 of a list of lines. */
final class PlanFingerprint {
    private PlanFingerprint() {}

    static String of(Collection<String> lines) {
        return Sha256.hexOf(String.join("\n", lines)).substring(0, 16);
    }
}
