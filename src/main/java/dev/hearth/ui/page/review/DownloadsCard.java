// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.review;

import dev.hearth.port.Artifacts.Provenance;
import dev.hearth.port.Supplies;
import dev.hearth.text.Texts;
import dev.hearth.ui.component.Card;
import dev.hearth.ui.component.Column;
import dev.hearth.ui.component.CopyText;
import dev.hearth.ui.component.Fact;
import dev.hearth.ui.component.FoldButton;
import dev.hearth.ui.component.ProblemRow;
import dev.hearth.ui.component.Words;
import dev.hearth.ui.fx.Hint;
import dev.hearth.ui.fx.Icon;
import dev.hearth.ui.fx.SteadySign;
import dev.hearth.ui.wizard.Inquiry;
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

/** What this computer downloads, how large it is and how it is known to be right, and what the nodes pull. */
final class DownloadsCard extends Column {
    private final ReviewViewModel model;
    private final Texts texts;
    private final SupplyWords words;
    private final VBox said = new Column(6);
    private final VBox files = new Column(14);
    private final FoldButton more;

    DownloadsCard(ReviewViewModel model, Texts texts) {
        this.model = model;
        this.texts = texts;
        this.words = new SupplyWords(texts);
        said.setId("review-downloads");
        files.setId("review-files");
        more = new FoldButton(
                "review-files-more",
                texts.get("review.downloads.more"),
                texts.get("review.downloads.less"),
                true,
                files);
        getChildren().add(new Card(Icon.DOWNLOAD, texts.get("review.downloads.title"), said, files).withTools(more));
        SteadySign.of(model.suppliesProperty(), Inquiry.State::asking, Inquiry.State.none())
                .subscribe(this::show);
    }

    private void show(Inquiry.State<Supplies> state) {
        Optional<Supplies> supplies = state.answer();
        more.setDisable(supplies.isEmpty());
        said.getChildren()
                .setAll(supplies.map(this::sums)
                        .orElseGet(() -> List.of(state.problem()
                                .<Node>map(problem -> new ProblemRow(problem, texts))
                                .orElseGet(() -> state.asking()
                                        ? new Fact(
                                                Icon.LOOKING,
                                                "h-running",
                                                texts.get("review.downloads.asking"),
                                                "h-small")
                                        : new Fact(
                                                Icon.PENDING,
                                                "h-muted",
                                                texts.get("review.downloads.unknown"),
                                                "h-small")))));
        files.getChildren().setAll(supplies.map(this::details).orElse(List.of()));
    }

    private List<Node> sums(Supplies supplies) {
        List<Node> rows = new ArrayList<>();
        rows.add(
                supplies.coming().isEmpty()
                        ? new Fact(Icon.OK, "h-done", words.coming(supplies), "h-small")
                        : Words.of(words.coming(supplies), "h-strong"));
        if (!supplies.measured() && supplies.bytes() > 0) {
            rows.add(new Fact(Icon.NOT_CHECKED, "h-muted", texts.get("review.downloads.at-least.why"), "h-small"));
        }
        words.here(supplies).ifPresent(line -> rows.add(new Fact(Icon.OK, "h-done", line, "h-small")));
        if (model.stateProperty().get().dry().count() == 0) {
            return rows;
        }
        words.images(
                        supplies,
                        model.spec()
                                .map(spec -> spec.sources().registries().keySet())
                                .orElse(Set.of()))
                .forEach(line -> rows.add(new Fact(Icon.INFO, "h-muted", line, "h-small")));
        return rows;
    }

    private List<Node> details(Supplies supplies) {
        List<Node> groups = new ArrayList<>();
        boolean mirrored =
                model.spec().filter(spec -> spec.sources().mirror() != null).isPresent();
        for (Provenance how : Provenance.values()) {
            List<Supplies.File> some = supplies.files().stream()
                    .filter(file -> file.expected().provenance() == how)
                    .toList();
            if (!some.isEmpty()) {
                boolean known = how != Provenance.FIRST_SEEN;
                VBox group = new Column(
                        10,
                        new Fact(
                                known ? Icon.OK : Icon.NOT_CHECKED,
                                known ? "h-done" : "h-warn",
                                words.provenance(how, mirrored),
                                "h-small"));
                some.forEach(file ->
                        group.getChildren().add(file(file, supplies.files().indexOf(file))));
                groups.add(group);
            }
        }
        supplies.images()
                .forEach((registry, images) -> groups.add(new Column(
                        2,
                        Words.line(texts.get("review.images.of", Map.of("registry", registry)), "h-medium", "h-small"),
                        Words.of(
                                images.stream().map(words::pull).collect(Collectors.joining("\n")),
                                "h-mono",
                                "h-small",
                                "h-muted"))));
        return groups;
    }

    private Node file(Supplies.File file, int number) {
        String size = file.expected()
                .size()
                .map(SupplyWords::size)
                .orElseGet(() -> texts.get("review.downloads.size.unknown"));
        Label name = Words.of(file.download().name(), "h-medium", "h-small");
        Label length = Words.line(
                file.expected().here() ? texts.get("review.downloads.size.here", Map.of("size", size)) : size,
                "h-small",
                "h-muted");
        length.setMinWidth(USE_PREF_SIZE);
        Label url = Words.line(file.download().url(), "h-mono", "h-small", "h-muted");
        // Where it is from and what it is are at the ends.
        url.setTextOverrun(OverrunStyle.CENTER_ELLIPSIS);
        Hint.on(url, file.download().url());
        VBox rows = new Column(2, new HBox(8, name, Words.gap(), length), url);
        file.expected()
                .sha256()
                .ifPresent(
                        sum -> rows.getChildren().add(sum(sum, file.download().name(), number)));
        return rows;
    }

    /** In two lines, so that all of it is seen. */
    private Node sum(String sum, String file, int number) {
        int half = sum.length() / 2;
        Label text = Words.line(sum.substring(0, half) + "\n" + sum.substring(half), "h-mono", "h-small", "h-muted");
        text.setId("review-sum-" + number);
        text.setAccessibleText("SHA-256 " + sum);
        HBox row = new HBox(
                8,
                text,
                Words.gap(),
                CopyText.copying(
                        "review-sum-" + number + "-copy",
                        texts.get("review.downloads.sum-of", Map.of("file", file)),
                        () -> sum,
                        texts));
        row.setAlignment(Pos.CENTER_LEFT);
        return row;
    }
}
