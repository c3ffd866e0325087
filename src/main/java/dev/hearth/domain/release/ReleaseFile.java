// SPDX-License-Identifier: Apache-2.0
package dev.hearth.domain.release;

import org.jspecify.annotations.Nullable;

/**
 * A downloadable file of a release.
 *
 * @param name the display name, such as {@code k3s v1.36.3+k3s1 (amd64)}
 * @param url an absolute URL; relative mirror URLs are already resolved
 * @param sha256 the pinned checksum as 64 hex digits, or null
 * @param checksums URL of the release's checksum file (lines of {@code <sha256> <file name>}), or null
 */
public record ReleaseFile(
        String name,
        String url,
        @Nullable String sha256,
        @Nullable String checksums) {
    boolean urlContainsVersion(String version) {
        return url.contains(urlEncode(version));
    }

    /**
     * Returns the corresponding file of another version. The result has no pinned checksum, because the pin applies
     * only to this version.
     */
    ReleaseFile withVersion(String from, String to) {
        return new ReleaseFile(
                name.replace(from, to),
                url.replace(urlEncode(from), urlEncode(to)),
                null,
                checksums == null ? null : checksums.replace(urlEncode(from), urlEncode(to)));
    }

    /** Encodes a version as it appears in {@code url}. */
    private static String urlEncode(String version) {
        return version.replace("+", "%2B");
    }
}
