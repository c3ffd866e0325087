// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.recovery;

import dev.hearth.domain.cluster.ClusterDraft.Node;
import dev.hearth.i18n.Texts;
import dev.hearth.ui.clusterimport.ImportMethodView;
import dev.hearth.ui.clusterimport.ImportMethodViewModel;
import dev.hearth.ui.control.Buttons;
import dev.hearth.ui.control.DialogField;
import dev.hearth.ui.control.IconText;
import dev.hearth.ui.control.Labels;
import dev.hearth.ui.control.RelativeTime;
import dev.hearth.ui.fx.Icon;
import dev.hearth.ui.page.recovery.RecoveryKitImportViewModel.KitContents;
import dev.hearth.ui.wizard.DesktopIntegration;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import javafx.scene.control.Button;
import javafx.scene.control.PasswordField;
import javafx.scene.control.TextField;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;

/** Asks for a recovery kit and its passphrase, then shows the kit's contents. */
public final class RecoveryKitImportView implements ImportMethodView {
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm").withZone(ZoneId.systemDefault());

    private final RecoveryKitImportViewModel model;
    private final Texts texts;
    private final TextField file = new TextField();
    private final VBox form;

    public RecoveryKitImportView(RecoveryKitImportViewModel model, Texts texts, DesktopIntegration desktop) {
        this.model = model;
        this.texts = texts;
        Button choose = Buttons.of(
                "kit-opening-choose",
                Icon.OPEN,
                texts.get("input.choose"),
                () -> desktop.chooseFile(texts.get("kit-opening.file"))
                        .ifPresent(path -> model.fileProperty().set(path.toString())));
        HBox row = DialogField.of(
                "kit-opening-file", file, texts.get("kit-opening.file"), model.fileProperty(), model::lookUp);
        row.getChildren().add(choose);
        file.setAccessibleHelp(texts.get("help.kit-opening-file"));
        PasswordField passphrase = new PasswordField();
        passphrase.setAccessibleHelp(texts.get("help.kit-opening-passphrase"));
        form = new VBox(
                10,
                Labels.wrapping(texts.get("kit-opening.what")),
                row,
                DialogField.of(
                        "kit-opening-passphrase",
                        passphrase,
                        texts.get("kit-opening.passphrase"),
                        model.passphraseProperty(),
                        model::lookUp));
    }

    @Override
    public String keyPrefix() {
        return "kit-opening";
    }

    @Override
    public Icon icon() {
        return Icon.RECOVERY_KIT;
    }

    @Override
    public double height() {
        return 150;
    }

    @Override
    public Region form() {
        return form;
    }

    @Override
    public javafx.scene.Node initialFocus() {
        return file;
    }

    @Override
    public Optional<Region> result() {
        return model.lookupProperty().getValue().value().map(this::contentsView);
    }

    private Region contentsView(KitContents contents) {
        String nodes = contents.draft().nodes().stream().map(Node::name).collect(Collectors.joining(", "));
        VBox lines = new VBox(
                10,
                new IconText(
                        Icon.CLUSTER,
                        "h-accent",
                        texts.get(
                                "kit-opening.made",
                                Map.of(
                                        "name",
                                        contents.draft().name(),
                                        "age",
                                        RelativeTime.format(
                                                contents.createdAt(),
                                                model.context().clock().instant(),
                                                texts),
                                        "made",
                                        TIME.format(contents.createdAt()))),
                        "h-strong"),
                new IconText(Icon.NODES, "h-accent", texts.get("kit-opening.nodes", Map.of("nodes", nodes))),
                new IconText(Icon.LIST, "h-accent", texts.get("kit-opening.files", Map.of("files", contents.files()))));
        if (contents.spec().isEmpty()) {
            lines.getChildren().add(new IconText(Icon.NOT_CHECKED, "h-warn", texts.get("kit-opening.questions")));
        }
        contents.problems().forEach(problem -> lines.getChildren().add(ImportMethodView.problemNode(problem, texts)));
        return lines;
    }

    @Override
    public ImportMethodViewModel viewModel() {
        return model;
    }
}
