// SPDX-License-Identifier: Apache-2.0
package dev.hearth.domain.release;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A Kubernetes minor version, such as {@code 1.36}. */
public record KubernetesMinor(int major, int minor) implements Comparable<KubernetesMinor> {
    private static final Pattern PATTERN = Pattern.compile("(\\d{1,4})\\.(\\d{1,4})");

    public static Optional<KubernetesMinor> parse(String text) {
        Matcher parts = PATTERN.matcher(text);
        return parts.matches()
                ? Optional.of(new KubernetesMinor(Integer.parseInt(parts.group(1)), Integer.parseInt(parts.group(2))))
                : Optional.empty();
    }

    public KubernetesMinor next() {
        return new KubernetesMinor(major, minor + 1);
    }

    @Override
    public int compareTo(KubernetesMinor other) {
        return major != other.major ? Integer.compare(major, other.major) : Integer.compare(minor, other.minor);
    }

    @Override
    public String toString() {
        return major + "." + minor;
    }

    /** The minor versions that a component supports, including both ends. */
    public record Range(KubernetesMinor oldest, KubernetesMinor newest) {
        /** Parses a range such as {@code 1.33-1.36}. */
        public static Optional<Range> parse(String text) {
            String[] ends = text.split("-", -1);
            return ends.length != 2
                    ? Optional.empty()
                    : KubernetesMinor.parse(ends[0])
                            .flatMap(oldest -> KubernetesMinor.parse(ends[1])
                                    .filter(newest -> oldest.compareTo(newest) <= 0)
                                    .map(newest -> new Range(oldest, newest)));
        }

        public boolean contains(KubernetesMinor version) {
            return oldest.compareTo(version) <= 0 && version.compareTo(newest) <= 0;
        }

        @Override
        public String toString() {
            return oldest + "-" + newest;
        }
    }
}
