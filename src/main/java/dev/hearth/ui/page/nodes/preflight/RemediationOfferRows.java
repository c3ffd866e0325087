// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.nodes.preflight;

import atlantafx.base.theme.Styles;
import dev.hearth.i18n.Texts;
import dev.hearth.port.Preflight.RemediationOffer;
import dev.hearth.ui.control.Buttons;
import dev.hearth.ui.control.Labels;
import dev.hearth.ui.fx.Icon;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import javafx.beans.InvalidationListener;
import javafx.beans.WeakInvalidationListener;
import javafx.geometry.Pos;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.scene.layout.VBox;

/**
 * Shows the exact lines that Hearth would run or write to remediate a finding, with a button that selects or deselects
 * the remediation.
 */
final class RemediationOfferRows extends VBox {
    /** The number of lines shown while collapsed. If only one more line would be hidden, all lines are shown. */
    private static final int COLLAPSED_LINES = 3;

    private final PreflightViewModel model;
    private final Texts texts;
    private final String title;
    private final Map<RemediationOffer, Row> rows = new LinkedHashMap<>();
    private final Set<RemediationOffer> expanded = new HashSet<>();
    /** Held in a field and registered as a weak listener, because the draft outlives this view. */
    private final InvalidationListener draftListener = changed -> show();

    /**
     * Creates the rows.
     *
     * @param offers the offers of one finding, or of findings shown together
     * @param check the check that produced the finding
     * @param title the title of the problem
     */
    RemediationOfferRows(
            List<RemediationOffer> offers, String check, String title, PreflightViewModel model, Texts texts) {
        super(8);
        this.model = model;
        this.texts = texts;
        this.title = title;
        offers.forEach(offer -> rows.put(
                offer,
                row(offer, "fix-" + (check + "-" + offer.id()).replace('/', '-').replace('.', '-'))));
        model.draftProperty().addListener(new WeakInvalidationListener(draftListener));
        show();
    }

    private Row row(RemediationOffer offer, String id) {
        Label lines = Labels.wrapping("", "h-mono", "h-small");
        lines.setId(id + "-lines");
        boolean collapsible = offer.commands().size() > COLLAPSED_LINES + 1;
        Button more = Buttons.of(id + "-more", Icon.EXPAND, "", () -> toggleExpanded(offer), Styles.FLAT, Styles.SMALL);
        more.setMinWidth(USE_PREF_SIZE);
        more.setVisible(collapsible);
        more.setManaged(collapsible);
        Button button = Buttons.withHelp(
                Buttons.of(
                        id,
                        Icon.SUGGEST,
                        "",
                        () -> model.selectRemediation(offer, !model.isRemediationSelected(offer))),
                texts.get("help.fix"));
        Label selectedLabel = Labels.singleLine(texts.get("preflight.fix.chosen"), "h-done", "h-medium");
        selectedLabel.setGraphic(Icon.WRENCH.create("h-done"));
        selectedLabel.managedProperty().bind(selectedLabel.visibleProperty());
        HBox footer = new HBox(10, button, selectedLabel);
        footer.setAlignment(Pos.CENTER_LEFT);
        getChildren()
                .add(new VBox(
                        4,
                        Labels.wrapping(
                                texts.get("preflight.fix.lines", Map.of("node", offer.node())), "h-small", "h-muted"),
                        lines,
                        more,
                        footer));
        return new Row(button, selectedLabel, lines, more);
    }

    private void show() {
        rows.forEach((offer, row) -> {
            boolean selected = model.isRemediationSelected(offer);
            row.button().setText(texts.get(selected ? "preflight.fix.undo" : "preflight.fix"));
            row.button().setGraphic((selected ? Icon.UNDO : Icon.SUGGEST).create());
            row.button().setAccessibleText(row.button().getText() + ": " + title + ", " + offer.node());
            row.selectedLabel().setVisible(selected);
            boolean showAll = expanded.contains(offer) || offer.commands().size() <= COLLAPSED_LINES + 1;
            row.lines()
                    .setText(String.join(
                            "\n", showAll ? offer.commands() : offer.commands().subList(0, COLLAPSED_LINES)));
            row.more()
                    .setText(texts.get(
                            showAll ? "preflight.fix.less" : "preflight.fix.more",
                            Map.of("count", String.valueOf(offer.commands().size() - COLLAPSED_LINES))));
            row.more().setGraphic((showAll ? Icon.COLLAPSE : Icon.EXPAND).create());
            row.more().setAccessibleText(row.more().getText() + ": " + title + ", " + offer.node());
        });
    }

    private void toggleExpanded(RemediationOffer offer) {
        if (!expanded.remove(offer)) {
            expanded.add(offer);
        }
        show();
    }

    private record Row(Button button, Label selectedLabel, Label lines, Button more) {}
}
