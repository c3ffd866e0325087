// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.recovery;

import dev.hearth.domain.problem.FieldPath;
import dev.hearth.i18n.Texts;
import dev.hearth.ui.control.AdvancedSection;
import dev.hearth.ui.control.Card;
import dev.hearth.ui.control.IconText;
import dev.hearth.ui.control.KeychainCheckBox;
import dev.hearth.ui.control.Labels;
import dev.hearth.ui.control.PathRow;
import dev.hearth.ui.control.ResponsiveColumns;
import dev.hearth.ui.control.ScrollablePage;
import dev.hearth.ui.control.TextRow;
import dev.hearth.ui.fx.Icon;
import dev.hearth.ui.wizard.DesktopIntegration;
import dev.hearth.ui.wizard.PageModel;
import dev.hearth.ui.wizard.WizardPage;
import java.util.List;
import javafx.scene.Node;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;

/** The Recovery page: the recovery kit settings on the left, and why the kit matters on the right. */
public final class RecoveryPage implements WizardPage {
    /** Minimum width in pixels at which the form and the explanation are shown side by side. */
    private static final double TWO_COLUMN_MIN_WIDTH = 930;

    private final RecoveryViewModel model;
    private final List<TextRow> rows;

    private final Node view;

    public RecoveryPage(RecoveryViewModel model, Texts texts, DesktopIntegration desktop) {
        this.model = model;
        PathRow file = new PathRow(
                model.field("recovery.file"),
                "recovery.file",
                texts,
                () -> desktop.chooseSaveFile(texts.get("input.recovery.file"), model.defaultFileName()));
        file.row().withDefault(model.defaultFile());
        TextRow passphrase = TextRow.secret(
                        model.field(RecoveryViewModel.PASSPHRASE), RecoveryViewModel.PASSPHRASE, texts)
                .requiredUnlessProvided(model.passphraseProvided());
        TextRow repeat = TextRow.secret(
                        model.field(RecoveryViewModel.CONFIRMATION), RecoveryViewModel.CONFIRMATION, texts)
                .requiredUnlessProvided(model.passphraseProvided());
        TextRow keptAt = new TextRow(model.field("recovery.kept-at"), "recovery.kept-at", texts, "h-name");
        keptAt.visibleProperty().bind(model.kitExists());
        AdvancedSection advanced = new AdvancedSection("recovery", texts);
        Card kit = new Card(
                Icon.RECOVERY_KIT,
                texts.get("recovery.title"),
                file,
                new RecoveryKitStatusNote(model, texts),
                passphrase,
                new PassphraseStrengthBar(model.strengthProperty(), texts),
                repeat,
                new KeychainCheckBox("recovery", model.draft(), texts),
                keptAt,
                advanced);
        kit.setSpacing(9);
        PathRow restore = new PathRow(
                model.field("recovery.restore"),
                "recovery.restore",
                texts,
                () -> desktop.chooseFile(texts.get("input.recovery.restore")));
        TextRow restorePassphrase = TextRow.secret(
                model.field(RecoveryViewModel.RESTORE_PASSPHRASE), RecoveryViewModel.RESTORE_PASSPHRASE, texts);
        rows = List.of(file.row(), passphrase, repeat, keptAt, restore.row(), restorePassphrase);
        advanced.add(Labels.singleLine(texts.get("recovery.restore.title"), "h-strong"));
        advanced.add(Labels.wrapping(texts.get("recovery.restore.what"), "h-muted", "h-small"));
        advanced.addOptional(restore, restore.row().model());
        advanced.add(restorePassphrase, restorePassphrase.model());
        Card rationale = new Card(
                Icon.SHIELD,
                texts.get("recovery.why.title"),
                new IconText(Icon.INFO, "h-accent", texts.get("recovery.why.lost")),
                new IconText(Icon.INFO, "h-accent", texts.get("recovery.why.copy")));
        Card contents = new Card(
                Icon.LIST,
                texts.get("recovery.inside.title"),
                new IconText(Icon.OK, "h-done", texts.get("recovery.inside.keys")),
                new IconText(Icon.OK, "h-done", texts.get("recovery.inside.tokens")),
                new IconText(Icon.OK, "h-done", texts.get("recovery.inside.plan")),
                new IconText(Icon.LOCK, "h-muted", texts.get("recovery.inside.locked")));
        VBox left = new VBox(kit);
        VBox right = new VBox(16, rationale, contents);
        left.setPrefWidth(560);
        left.setMinWidth(480);
        right.setPrefWidth(440);
        right.setMinWidth(360);
        HBox.setHgrow(right, Priority.ALWAYS);
        view = ScrollablePage.wrap(new ResponsiveColumns(left, right, TWO_COLUMN_MIN_WIDTH));
    }

    @Override
    public PageModel pageModel() {
        return model;
    }

    @Override
    public Node view() {

        return view;
    }

    @Override
    public void focus(FieldPath field) {

        rows.stream()
                .filter(row -> row.model().field().equals(field))
                .findFirst()
                .ifPresent(row -> row.focus());
    }

    /** Focuses the passphrase, the first field that has no usable default. */
    @Override
    public void focusFirst() {
        rows.stream()
                .filter(row -> row.model().field().path().equals(RecoveryViewModel.PASSPHRASE))
                .forEach(row -> row.focus());
    }
}
