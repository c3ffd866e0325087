// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.review;

import dev.hearth.i18n.Texts;
import dev.hearth.port.ArtifactRepository.ChecksumSource;
import dev.hearth.port.DownloadEstimate;
import dev.hearth.ui.control.Card;
import dev.hearth.ui.control.CopyableTextField;
import dev.hearth.ui.control.ExpandButton;
import dev.hearth.ui.control.IconText;
import dev.hearth.ui.control.Labels;
import dev.hearth.ui.control.ProblemRow;
import dev.hearth.ui.fx.DelayedBusyIndicator;
import dev.hearth.ui.fx.Icon;
import dev.hearth.ui.fx.LazyTooltip;
import dev.hearth.ui.wizard.AsyncValue;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.control.OverrunStyle;
import javafx.scene.layout.HBox;
import javafx.scene.layout.VBox;

/**
 * Lists the files that this workstation downloads, with their sizes and how they are verified, and the images that the
 * nodes pull.
 */
final class DownloadsCard extends VBox {
    private final ReviewViewModel model;
    private final Texts texts;
    private final DownloadEstimateText labels;
    private final VBox summary = new VBox(6);
    private final VBox files = new VBox(14);
    private final ExpandButton detailsToggle;

    DownloadsCard(ReviewViewModel model, Texts texts) {
        this.model = model;
        this.texts = texts;
        this.labels = new DownloadEstimateText(texts);
        summary.setId("review-downloads");
        files.setId("review-files");
        detailsToggle = new ExpandButton(
                "review-files-more",
                texts.get("review.downloads.more"),
                texts.get("review.downloads.less"),
                true,
                files);
        getChildren()
                .add(new Card(Icon.DOWNLOAD, texts.get("review.downloads.title"), summary, files)
                        .withHeaderControls(detailsToggle));
        DelayedBusyIndicator.of(model.downloadsProperty(), AsyncValue.State::loading, AsyncValue.State.idle())
                .subscribe(this::show);
    }

    private void show(AsyncValue.State<DownloadEstimate> state) {
        Optional<DownloadEstimate> downloads = state.value();
        detailsToggle.setDisable(downloads.isEmpty());
        summary.getChildren()
                .setAll(downloads
                        .map(this::summaryRows)
                        .orElseGet(() -> List.of(state.problem()
                                .<Node>map(problem -> new ProblemRow(problem, texts))
                                .orElseGet(() -> state.loading()
                                        ? new IconText(
                                                Icon.SEARCH,
                                                "h-running",
                                                texts.get("review.downloads.measuring"),
                                                "h-small")
                                        : new IconText(
                                                Icon.PENDING,
                                                "h-muted",
                                                texts.get("review.downloads.unknown"),
                                                "h-small")))));
        files.getChildren().setAll(downloads.map(this::details).orElse(List.of()));
    }

    private List<Node> summaryRows(DownloadEstimate downloads) {
        List<Node> rows = new ArrayList<>();
        rows.add(
                downloads.pendingFiles().isEmpty()
                        ? new IconText(Icon.OK, "h-done", labels.downloadSummary(downloads), "h-small")
                        : Labels.wrapping(labels.downloadSummary(downloads), "h-strong"));
        if (!downloads.areAllFileSizesKnown() && downloads.pendingBytes() > 0) {
            rows.add(new IconText(Icon.NOT_CHECKED, "h-muted", texts.get("review.downloads.at-least.why"), "h-small"));
        }
        labels.cachedSummary(downloads).ifPresent(line -> rows.add(new IconText(Icon.OK, "h-done", line, "h-small")));
        if (model.stateProperty().get().dryRun().count() == 0) {
            return rows;
        }
        labels.imageLines(
                        downloads,
                        model.spec()
                                .map(spec -> spec.sources().registries().keySet())
                                .orElse(Set.of()))
                .forEach(line -> rows.add(new IconText(Icon.INFO, "h-muted", line, "h-small")));
        return rows;
    }

    private List<Node> details(DownloadEstimate downloads) {
        List<Node> groups = new ArrayList<>();
        boolean mirrored =
                model.spec().filter(spec -> spec.sources().mirror() != null).isPresent();
        for (ChecksumSource provenance : ChecksumSource.values()) {
            List<DownloadEstimate.FileDownload> matching = downloads.files().stream()
                    .filter(file -> file.info().checksumSource() == provenance)
                    .toList();
            if (!matching.isEmpty()) {
                boolean verified = provenance != ChecksumSource.FIRST_SEEN;
                VBox group = new VBox(
                        10,
                        new IconText(
                                verified ? Icon.OK : Icon.NOT_CHECKED,
                                verified ? "h-done" : "h-warn",
                                labels.provenanceText(provenance, mirrored),
                                "h-small"));
                matching.forEach(file ->
                        group.getChildren().add(fileRow(file, downloads.files().indexOf(file))));
                groups.add(group);
            }
        }
        downloads
                .images()
                .forEach((registry, images) -> groups.add(new VBox(
                        2,
                        Labels.singleLine(
                                texts.get("review.images.of", Map.of("registry", registry)), "h-medium", "h-small"),
                        Labels.wrapping(
                                images.stream().map(labels::describePull).collect(Collectors.joining("\n")),
                                "h-mono",
                                "h-small",
                                "h-muted"))));
        return groups;
    }

    private Node fileRow(DownloadEstimate.FileDownload file, int number) {
        String size = file.info()
                .size()
                .map(DownloadEstimateText::formatSize)
                .orElseGet(() -> texts.get("review.downloads.size.unknown"));
        Label name = Labels.wrapping(file.download().name(), "h-medium", "h-small");
        Label length = Labels.singleLine(
                file.info().cached() ? texts.get("review.downloads.size.cached", Map.of("size", size)) : size,
                "h-small",
                "h-muted");
        length.setMinWidth(USE_PREF_SIZE);
        Label url = Labels.singleLine(file.download().url(), "h-mono", "h-small", "h-muted");
        // Elide the middle, because the host and the file name are at the ends.
        url.setTextOverrun(OverrunStyle.CENTER_ELLIPSIS);
        LazyTooltip.install(url, file.download().url());
        VBox rows = new VBox(2, new HBox(8, name, Labels.spacer(), length), url);
        file.info()
                .sha256()
                .ifPresent(checksum -> rows.getChildren()
                        .add(checksumRow(checksum, file.download().name(), number)));
        return rows;
    }

    /** Shows a checksum on two lines, so that it is fully visible. */
    private Node checksumRow(String checksum, String file, int number) {
        int half = checksum.length() / 2;
        Label text = Labels.singleLine(
                checksum.substring(0, half) + "\n" + checksum.substring(half), "h-mono", "h-small", "h-muted");
        text.setId("review-checksum-" + number);
        text.setAccessibleText("SHA-256 " + checksum);
        HBox row = new HBox(
                8,
                text,
                Labels.spacer(),
                CopyableTextField.copyButton(
                        "review-checksum-" + number + "-copy",
                        texts.get("review.downloads.checksum-of", Map.of("file", file)),
                        () -> checksum,
                        texts));
        row.setAlignment(Pos.CENTER_LEFT);
        return row;
    }
}
