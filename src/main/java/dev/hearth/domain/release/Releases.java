// SPDX-License-Identifier: Apache-2.0
package dev.hearth.domain.release;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The set of versions that is installed together (resources/releases.yaml).
 *
 * @param others all other components, by name as in releases.yaml
 */
public record Releases(K3s k3s, KubeVip kubeVip, Map<String, Component> others) {
    private static final Pattern NUMBER = Pattern.compile("\\d{1,18}");

    public Releases {
        others = Map.copyOf(others);
    }

    /** @throws IllegalArgumentException when the set has no such component */
    public Component component(String name) {
        Component component = others.get(name);
        if (component == null) {
            throw new IllegalArgumentException("no " + name + " among the releases");
        }
        return component;
    }

    /** What the other set has newer versions of, with those versions; k3s is {@code k3s}. */
    public SortedMap<String, String> newer(Releases other) {
        SortedMap<String, String> newer = other.versions();
        Map<String, String> own = versions();
        newer.entrySet().removeIf(there -> !newer(there.getValue(), own.getOrDefault(there.getKey(), "")));
        return newer;
    }

    private SortedMap<String, String> versions() {
        SortedMap<String, String> versions = new TreeMap<>(Map.of("k3s", k3s.version(), "kube-vip", kubeVip.version()));
        others.forEach((name, component) -> versions.put(name, component.version()));
        return versions;
    }

    /** By the numbers in them, whatever stands between. */
    static boolean newer(String version, String than) {
        return Arrays.compare(numbers(version), numbers(than)) > 0;
    }

    private static long[] numbers(String version) {
        return NUMBER.matcher(version)
                .results()
                .mapToLong(digits -> Long.parseLong(digits.group()))
                .toArray();
    }

    /**
     * The manifests that a whole platform is made of, by component.
     *
     * @param highAvailability whether Argo CD's HA manifest is needed and not the other one
     */
    public List<Download> manifests(boolean highAvailability) {
        String other = highAvailability ? "manifest" : "ha";
        List<Download> all = new ArrayList<>();
        new TreeMap<>(others)
                .forEach((component, release) -> new TreeMap<>(release.files()).forEach((key, file) -> {
                    if (!(component.equals("argo-cd") && key.equals(other))) {
                        all.add(file);
                    }
                }));
        return List.copyOf(all);
    }

    /**
     * @param version as {@code v1.36.3+k3s1}
     * @param images airgap image archives; an architecture may be missing, then nodes pull
     */
    public record K3s(String version, Download installer, Map<Arch, Download> binary, Map<Arch, Download> images) {
        public K3s {
            binary = Map.copyOf(binary);
            images = Map.copyOf(images);
        }

        /**
         * The same with the program of another version, whose sum the release itself publishes.
         *
         * @return empty for what was never released, and when addresses do not name the version, as upstream's do
         */
        public Optional<K3s> at(String other) {
            if (other.equals(version)) {
                return Optional.of(this);
            }
            boolean named = K3sVersion.parse(other).isPresent()
                    && binary.values().stream().allMatch(file -> file.names(version));
            return named
                    ? Optional.of(new K3s(other, installer, moved(binary, other), moved(images, other)))
                    : Optional.empty();
        }

        /** What a machine gets that joins others with that version: no other minor, as far as theirs can be had. */
        public K3s beside(String running) {
            return K3sVersion.sameMinor(running, version) ? this : at(running).orElse(this);
        }

        private Map<Arch, Download> moved(Map<Arch, Download> files, String other) {
            return files.entrySet().stream()
                    .collect(Collectors.toMap(
                            Map.Entry::getKey, file -> file.getValue().moved(version, other)));
        }
    }

    public record KubeVip(String version, String image) {}

    /**
     * @param image null when the manifest names its images itself
     * @param files by key, as {@code manifest}, {@code crds}
     */
    public record Component(String version, @Nullable String image, Map<String, Download> files) {
        public Component {
            files = Map.copyOf(files);
        }

        /** @throws IllegalArgumentException when it has no such file */
        public Download file(String key) {
            Download file = files.get(key);
            if (file == null) {
                throw new IllegalArgumentException("no " + key + " among the files of " + version);
            }
            return file;
        }
    }
}
