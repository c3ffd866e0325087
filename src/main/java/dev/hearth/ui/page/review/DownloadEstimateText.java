// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.review;

import dev.hearth.domain.cluster.ClusterSpec;
import dev.hearth.domain.message.EnumIds;
import dev.hearth.i18n.Texts;
import dev.hearth.port.ArtifactRepository.ChecksumSource;
import dev.hearth.port.DownloadEstimate;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** Lists what a plan downloads: the files for this computer with their checksums, and the images for the nodes. */
record DownloadEstimateText(ClusterSpec spec, Texts texts) {

    private static final long THOUSAND = 1000;

    /** Formats a size in decimal units, as file managers and internet providers do. */
    static String formatSize(long bytes) {
        double megabytes = bytes / 1e6;
        return bytes < THOUSAND * THOUSAND
                ? Math.ceilDiv(bytes, THOUSAND) + " kB"
                : String.format(Locale.ROOT, megabytes < 10 ? "%.1f MB" : "%.0f MB", megabytes);
    }

    String describe(DownloadEstimate downloads) {
        List<String> lines = new ArrayList<>();
        for (DownloadEstimate.FileDownload file : downloads.files()) {
            String size = size(file.info().size());
            lines.add(file.download().name() + ", "
                    + (file.info().cached() ? texts.get("review.downloads.size.cached", Map.of("size", size)) : size));
            lines.add("  " + file.download().url());
            lines.add("  "
                    + provenance(file.info().checksumSource(), spec.sources().mirror() != null, texts));
            file.info().sha256().ifPresent(checksum -> lines.add("  " + checksum));
        }
        lines.add("\n" + texts.get("review.images"));
        downloads.images().values().stream()
                .flatMap(List::stream)
                .forEach(pull -> lines.add("  " + pull.image() + ", "
                        + texts.get("review.images.pull", Map.of("size", size(pull.size()), "nodes", pull.nodes()))));
        if (downloads.incomplete()) {
            lines.add(texts.get("review.images.more"));
        }
        if (!spec.sources().registries().isEmpty()) {
            lines.add(texts.get(
                    "review.images.mirrored",
                    Map.of("registries", spec.sources().registries().keySet())));
        }
        return String.join("\n", lines);
    }

    /**
     * Describes how a downloaded file is verified.
     *
     * @param mirrored whether the plan uses a download mirror, which then also supplies the checksum
     */
    static String provenance(ChecksumSource source, boolean mirrored, Texts texts) {
        String key = "provenance." + EnumIds.of(source);
        return texts.get(mirrored && source != ChecksumSource.FIRST_SEEN ? key + ".mirror" : key);
    }

    private String size(Optional<Long> bytes) {
        return bytes.map(DownloadEstimateText::formatSize).orElseGet(() -> texts.get("review.downloads.size.unknown"));
    }
}
