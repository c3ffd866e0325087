// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.nodes;

import atlantafx.base.theme.Styles;
import dev.hearth.domain.problem.FieldPath;
import dev.hearth.i18n.Texts;
import dev.hearth.ui.control.Buttons;
import dev.hearth.ui.control.Card;
import dev.hearth.ui.control.DialogOverlay;
import dev.hearth.ui.control.EscapeKeyHandler;
import dev.hearth.ui.control.Labels;
import dev.hearth.ui.control.ScrollablePage;
import dev.hearth.ui.control.UndoButtons;
import dev.hearth.ui.draft.DraftModel;
import dev.hearth.ui.fx.Icon;
import dev.hearth.ui.hostkey.HostKeyDialog;
import dev.hearth.ui.page.nodes.editor.FaultToleranceLine;
import dev.hearth.ui.page.nodes.editor.HostPickerDialog;
import dev.hearth.ui.page.nodes.editor.NodeEditor;
import dev.hearth.ui.page.nodes.editor.NodeTable;
import dev.hearth.ui.page.nodes.editor.NodesViewModel;
import dev.hearth.ui.page.nodes.editor.PreflightCard;
import dev.hearth.ui.page.nodes.editor.SshDefaultsCard;
import dev.hearth.ui.page.nodes.preflight.FindingFieldMapper;
import dev.hearth.ui.wizard.DesktopIntegration;
import dev.hearth.ui.wizard.PageModel;
import dev.hearth.ui.wizard.WizardPage;
import java.time.InstantSource;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;

/** The Nodes page: a table of the nodes, the editor beside it and the preflight findings below it. */
public final class NodesPage implements WizardPage {
    /** Table dimensions in pixels, and the range of rows for which space is reserved. */
    private static final double HEADER_HEIGHT = 36;

    private static final double ROW_HEIGHT = 28;
    private static final int MIN_ROWS = 3;
    private static final int MAX_ROWS = 7;

    private final NodesViewModel model;
    private final NodeEditor editor;
    private final SshDefaultsCard sshDefaults;
    private final PreflightCard preflight;
    private final DialogOverlay view;

    public NodesPage(
            NodesViewModel model, DraftModel draft, Texts texts, InstantSource clock, DesktopIntegration desktop) {
        this.model = model;
        this.editor = new NodeEditor(model, draft, texts, desktop);
        this.sshDefaults = new SshDefaultsCard(model, draft, texts, desktop);
        this.preflight = new PreflightCard(model, draft, texts, clock);
        NodeTable table = new NodeTable(model, draft, texts);
        table.minHeightProperty()
                .bind(draft.draftProperty()
                        .map(current -> HEADER_HEIGHT
                                + ROW_HEIGHT * Math.clamp(current.nodes().size(), MIN_ROWS, MAX_ROWS)));
        table.prefHeightProperty().bind(table.minHeightProperty());
        UndoButtons undo = new UndoButtons("nodes", model.history(), texts);
        Button remove = Buttons.of("remove-node", Icon.REMOVE, texts.get("nodes.remove"), model::remove, Styles.FLAT);
        Buttons.withHelp(remove, texts.get("help.remove-node"));
        remove.disableProperty()
                .bind(draft.draftProperty().map(current -> current.nodes().isEmpty()));
        undo.setMinWidth(HBox.USE_PREF_SIZE);
        remove.setMinWidth(HBox.USE_PREF_SIZE);
        FaultToleranceLine quorum = new FaultToleranceLine(draft, texts);
        HBox.setHgrow(quorum, Priority.ALWAYS);
        HBox footer = new HBox(4, quorum, undo, remove);
        footer.setAlignment(Pos.CENTER_LEFT);
        Card nodes = new Card(Icon.NODES, texts.get("nodes.title"), table, footer)
                .withHeaderControls(
                        Buttons.withHelp(
                                Buttons.of(
                                        "hosts",
                                        Icon.LIST,
                                        texts.get("nodes.hosts"),
                                        () -> model.hostPicker().open("")),
                                texts.get("help.hosts")),
                        Buttons.of("add-node", Icon.ADD, texts.get("nodes.add"), model::add));
        Button skip = Buttons.withHelp(
                Buttons.of("check-later", Icon.NEXT, texts.get("nodes.later"), model::skipChecks, Styles.FLAT),
                texts.get("nodes.later.why"));
        skip.setMinWidth(HBox.USE_PREF_SIZE);
        Label skipHint = Labels.wrapping(texts.get("nodes.later.why"), "h-muted", "h-small");
        skipHint.setMaxWidth(Double.MAX_VALUE);
        HBox.setHgrow(skipHint, Priority.ALWAYS);
        HBox later = new HBox(8, skipHint, skip);
        later.setAlignment(Pos.CENTER_LEFT);
        VBox left = new VBox(16, nodes, preflight, later);
        // Until the preflight checks have a report, their card is only as tall as its single line.
        model.preflight().stateProperty().subscribe(state -> {
            boolean hasReport = state.report().isPresent();
            VBox.setVgrow(preflight, hasReport ? Priority.ALWAYS : Priority.NEVER);
            preflight.setMinHeight(hasReport ? 240 : VBox.USE_PREF_SIZE);
        });
        HBox.setHgrow(left, Priority.ALWAYS);
        // The left column takes the remaining width regardless of its content, and the larger share in a narrow window.
        left.setPrefWidth(440);
        left.setMinWidth(360);
        VBox right = new VBox(16, editor, sshDefaults);
        right.setPrefWidth(376);
        right.setMinWidth(360);
        DialogOverlay page = new DialogOverlay(ScrollablePage.wrap(new HBox(16, left, right)));
        model.hostPicker().openProperty().addListener((observable, oldValue, newValue) -> {
            if (newValue) {
                page.show(HostPickerDialog.of(model.hostPicker(), texts));
            } else {
                page.hide();
            }
        });
        view = new DialogOverlay(page);
        HostKeyDialog.install(view, model.hostKeyCheck().promptProperty(), texts);
        undo.installShortcuts(view);
        EscapeKeyHandler.install(view, model::stop);
    }

    @Override
    public PageModel pageModel() {
        return model;
    }

    @Override
    public Node view() {
        preflight.updateAge();
        return view;
    }

    @Override
    public void focus(FieldPath field) {
        model.selectFor(field);
        if (field.equals(FindingFieldMapper.CHECKS)) {
            preflight.focusFirst();
        } else if (!editor.focus(field) && !sshDefaults.focus(field)) {
            editor.focusFirst();
        }
    }

    @Override
    public void focusFirst() {
        editor.focusFirst();
    }
}
