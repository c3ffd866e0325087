// SPDX-License-Identifier: Apache-2.0
package dev.hearth.port;

import dev.hearth.domain.release.Download;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * What a plan brings from outside the home, as far as it is known before it runs, and how fast it may come.
 *
 * @param files that come to this desktop, in the order in which they were asked about
 * @param images that the nodes pull, by the registry that they name
 * @param more whether manifests that are not here yet name more of them
 * @param speed bytes a second, of the last large file that came from the same server; empty when none did
 * @param answer how long the slowest node takes to answer; empty when none could be asked directly
 */
public record Supplies(
        List<File> files,
        SortedMap<String, List<Pull>> images,
        boolean more,
        Optional<Long> speed,
        Optional<Duration> answer) {
    public Supplies {
        files = List.copyOf(files);
        images = Collections.unmodifiableSortedMap(new TreeMap<>(images));
    }

    public record File(Download download, Artifacts.Expected expected) {}

    /**
     * An image.
     *
     * @param nodes that pull it: those that run a pod of it
     * @param size compressed, in bytes; empty when nobody tells
     */
    public record Pull(String image, int nodes, Optional<Long> size) {}

    /** Bytes that all nodes pull together, of images whose size is known. */
    public long pulled() {
        return pulls().mapToLong(pull -> pull.size().orElse(0L) * pull.nodes()).sum();
    }

    /** How many images there are whose size nobody tells. */
    public long unmeasured() {
        return pulls().filter(pull -> pull.size().isEmpty()).count();
    }

    private Stream<Pull> pulls() {
        return images.values().stream().flatMap(List::stream);
    }

    /** Those that are not here yet. */
    public List<File> coming() {
        return files.stream().filter(file -> !file.expected().here()).toList();
    }

    /** Bytes that are still to come, of files whose length is known. */
    public long bytes() {
        return coming().stream()
                .mapToLong(file -> file.expected().size().orElse(0L))
                .sum();
    }

    /** Whether the length of every file that is to come is known. */
    public boolean measured() {
        return coming().stream().allMatch(file -> file.expected().size().isPresent());
    }
}
