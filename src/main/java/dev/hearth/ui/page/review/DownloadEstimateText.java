// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.review;

import dev.hearth.domain.message.EnumIds;
import dev.hearth.i18n.Texts;
import dev.hearth.port.ArtifactRepository.ChecksumSource;
import dev.hearth.port.DownloadEstimate;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Formats the estimate of downloads and image pulls. */
record DownloadEstimateText(Texts texts) {
    private static final long THOUSAND = 1000;

    /** Formats a size in decimal units, as file managers and internet providers do. */
    static String formatSize(long bytes) {
        double megabytes = bytes / 1e6;
        return bytes < THOUSAND * THOUSAND
                ? Math.ceilDiv(bytes, THOUSAND) + " kB"
                : String.format(Locale.ROOT, megabytes < 10 ? "%.1f MB" : "%.0f MB", megabytes);
    }

    /** Describes how much this workstation downloads. */
    String downloadSummary(DownloadEstimate downloads) {
        int count = downloads.pendingFiles().size();
        if (count == 0) {
            return texts.get("review.downloads.none");
        }
        String size = formatSize(downloads.pendingBytes());
        String key = downloads.pendingBytes() == 0
                ? "review.downloads.unmeasured"
                : downloads.areAllFileSizesKnown() ? "review.downloads.total" : "review.downloads.at-least";
        return texts.get(count == 1 ? key + ".one" : key, Map.of("count", String.valueOf(count), "size", size));
    }

    /** Describes the files that are already cached. Empty if none or all of them are. */
    Optional<String> cachedSummary(DownloadEstimate downloads) {
        int cached = downloads.files().size() - downloads.pendingFiles().size();
        return cached == 0 || downloads.pendingFiles().isEmpty()
                ? Optional.empty()
                : Optional.of(texts.get(
                        cached == 1 ? "review.downloads.cached.one" : "review.downloads.cached",
                        Map.of("count", String.valueOf(cached))));
    }

    /**
     * Describes how a downloaded file is verified.
     *
     * @param mirrored whether the plan uses a download mirror, which then also supplies the checksum
     */
    String provenanceText(ChecksumSource provenance, boolean mirrored) {
        String key = "provenance." + EnumIds.of(provenance);
        return texts.get(mirrored && provenance != ChecksumSource.FIRST_SEEN ? key + ".mirror" : key);
    }

    /** Describes how much all nodes pull in total, not counting the images that k3s itself adds. */
    private String pullSummary(DownloadEstimate downloads) {
        String key = downloads.totalPullBytes() == 0
                ? "review.images.unmeasured"
                : downloads.unknownSizeImageCount() > 0 || downloads.incomplete()
                        ? "review.images.at-least"
                        : "review.images.total";
        return texts.get(key, Map.of("size", formatSize(downloads.totalPullBytes())));
    }

    /** Describes an image, its size and the number of nodes that pull it. */
    String describePull(DownloadEstimate.ImagePull pull) {
        return pull.image() + "\n  "
                + texts.get(
                        pull.nodes() == 1 ? "review.images.pull.one" : "review.images.pull",
                        Map.of(
                                "size",
                                pull.size()
                                        .map(DownloadEstimateText::formatSize)
                                        .orElseGet(() -> texts.get("review.downloads.size.unknown")),
                                "nodes",
                                String.valueOf(pull.nodes())));
    }

    /**
     * Describes the registries from which the nodes pull and the number of known images.
     *
     * @param mirrored the registries for which the plan configures mirrors
     */
    List<String> imageLines(DownloadEstimate downloads, Collection<String> mirrored) {
        List<String> lines = new ArrayList<>();
        lines.add(texts.get(
                "review.images",
                Map.of(
                        "registries",
                        downloads.images().entrySet().stream()
                                .map(registry -> registry.getKey() + " ("
                                        + registry.getValue().size() + ")")
                                .collect(Collectors.joining(", ")))));
        lines.add(pullSummary(downloads));
        if (downloads.incomplete()) {
            lines.add(texts.get("review.images.more"));
        }
        if (!mirrored.isEmpty()) {
            lines.add(texts.get("review.images.mirrored", Map.of("registries", String.join(", ", mirrored))));
        }
        return List.copyOf(lines);
    }
}
