// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.review;

import dev.hearth.port.Artifacts.Provenance;
import dev.hearth.port.Supplies;
import dev.hearth.text.Texts;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** What comes from outside, in words. */
record SupplyWords(Texts texts) {
    private static final long THOUSAND = 1000;

    /** In units of 1000, as file managers and providers of lines have them. */
    static String size(long bytes) {
        double megabytes = bytes / 1e6;
        return bytes < THOUSAND * THOUSAND
                ? Math.ceilDiv(bytes, THOUSAND) + " kB"
                : String.format(Locale.ROOT, megabytes < 10 ? "%.1f MB" : "%.0f MB", megabytes);
    }

    /** How much comes to this computer. */
    String coming(Supplies supplies) {
        int count = supplies.coming().size();
        if (count == 0) {
            return texts.get("review.downloads.none");
        }
        String size = size(supplies.bytes());
        String key = supplies.bytes() == 0
                ? "review.downloads.unmeasured"
                : supplies.measured() ? "review.downloads.sum" : "review.downloads.at-least";
        return texts.get(count == 1 ? key + ".one" : key, Map.of("count", String.valueOf(count), "size", size));
    }

    /** What does not come again; empty when all does. */
    Optional<String> here(Supplies supplies) {
        int here = supplies.files().size() - supplies.coming().size();
        return here == 0 || supplies.coming().isEmpty()
                ? Optional.empty()
                : Optional.of(texts.get(
                        here == 1 ? "review.downloads.here.one" : "review.downloads.here",
                        Map.of("count", String.valueOf(here))));
    }

    /** @param mirrored whether the plan names a mirror: what a file is checked against comes from there, too */
    String provenance(Provenance how, boolean mirrored) {
        String key = "provenance." + how.name().toLowerCase(Locale.ROOT).replace('_', '-');
        return texts.get(mirrored && how != Provenance.FIRST_SEEN ? key + ".mirror" : key);
    }

    /** How much all nodes pull together; k3s brings images of its own besides. */
    private String pulled(Supplies supplies) {
        String key = supplies.pulled() == 0
                ? "review.images.unmeasured"
                : supplies.unmeasured() > 0 || supplies.more() ? "review.images.at-least" : "review.images.sum";
        return texts.get(key, Map.of("size", size(supplies.pulled())));
    }

    /** An image, how large it is and how many nodes pull it. */
    String pull(Supplies.Pull pull) {
        return pull.image() + "\n  "
                + texts.get(
                        pull.nodes() == 1 ? "review.images.pull.one" : "review.images.pull",
                        Map.of(
                                "size",
                                pull.size()
                                        .map(SupplyWords::size)
                                        .orElseGet(() -> texts.get("review.downloads.size.unknown")),
                                "nodes",
                                String.valueOf(pull.nodes())));
    }

    /**
     * Whence the nodes pull images, and how many are known.
     *
     * @param mirrored registries that the plan names mirrors of
     */
    List<String> images(Supplies supplies, Collection<String> mirrored) {
        List<String> lines = new ArrayList<>();
        lines.add(texts.get(
                "review.images",
                Map.of(
                        "registries",
                        supplies.images().entrySet().stream()
                                .map(registry -> registry.getKey() + " ("
                                        + registry.getValue().size() + ")")
                                .collect(Collectors.joining(", ")))));
        lines.add(pulled(supplies));
        if (supplies.more()) {
            lines.add(texts.get("review.images.more"));
        }
        if (!mirrored.isEmpty()) {
            lines.add(texts.get("review.images.mirrored", Map.of("registries", String.join(", ", mirrored))));
        }
        return List.copyOf(lines);
    }
}
