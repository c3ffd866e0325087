// SPDX-License-Identifier: Apache-2.0
package dev.hearth.domain.release;

import java.util.Collection;
import java.util.Comparator;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A k3s version such as {@code v1.36.3+k3s1}: the Kubernetes version plus the k3s build number. */
public record K3sVersion(int major, int minor, int patch, int build) implements Comparable<K3sVersion> {
    private static final Pattern PATTERN = Pattern.compile("v(\\d{1,4})\\.(\\d{1,4})\\.(\\d{1,4})\\+k3s(\\d{1,4})");
    private static final Comparator<K3sVersion> ORDER = Comparator.comparingInt(K3sVersion::major)
            .thenComparingInt(K3sVersion::minor)
            .thenComparingInt(K3sVersion::patch)
            .thenComparingInt(K3sVersion::build);

    /** Parses a release version. Returns empty for anything else, including release candidates. */
    public static Optional<K3sVersion> parse(String text) {
        Matcher parts = PATTERN.matcher(text);
        return parts.matches()
                ? Optional.of(new K3sVersion(
                        Integer.parseInt(parts.group(1)),
                        Integer.parseInt(parts.group(2)),
                        Integer.parseInt(parts.group(3)),
                        Integer.parseInt(parts.group(4))))
                : Optional.empty();
    }

    /** Returns whether the versions differ at most in patch and build number. */
    public boolean isSameMinor(K3sVersion other) {
        return major == other.major && minor == other.minor;
    }

    /**
     * Returns whether two version strings differ at most in patch and build number. A string that is not a k3s version
     * matches only itself.
     */
    public static boolean isSameMinor(String first, String other) {
        return first.equals(other)
                || parse(first)
                        .filter(version ->
                                parse(other).filter(version::isSameMinor).isPresent())
                        .isPresent();
    }

    public KubernetesMinor kubernetesMinor() {
        return new KubernetesMinor(major, minor);
    }

    /** Returns whether the given version is newer and has the same or the next minor version. None may be skipped. */
    public boolean canUpgradeTo(K3sVersion newer) {
        return compareTo(newer) < 0
                && (isSameMinor(newer) || kubernetesMinor().next().equals(newer.kubernetesMinor()));
    }

    /** Returns whether every running version equals the planned one or can be upgraded to it. */
    public static boolean canAllUpgradeTo(Collection<String> running, String planned) {
        return running.stream()
                .allMatch(text -> text.equals(planned)
                        || parse(text)
                                .filter(version -> parse(planned)
                                        .filter(version::canUpgradeTo)
                                        .isPresent())
                                .isPresent());
    }

    @Override
    public int compareTo(K3sVersion other) {
        return ORDER.compare(this, other);
    }

    @Override
    public String toString() {
        return "v" + major + "." + minor + "." + patch + "+k3s" + build;
    }
}
