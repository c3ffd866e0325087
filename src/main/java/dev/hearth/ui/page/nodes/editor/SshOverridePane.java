// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.nodes.editor;

import dev.hearth.domain.problem.FieldPath;
import dev.hearth.i18n.Texts;
import dev.hearth.ui.control.Labels;
import dev.hearth.ui.control.SegmentedControl;
import dev.hearth.ui.wizard.DesktopIntegration;
import java.util.List;
import javafx.scene.layout.HBox;
import javafx.scene.layout.VBox;

/**
 * Lets the user choose between the default SSH settings and overrides for the selected node, and edit the overrides.
 */
final class SshOverridePane extends VBox {
    private final SshSettingsForm rows;

    SshOverridePane(NodesViewModel model, Texts texts, DesktopIntegration desktop) {
        SegmentedControl pills = new SegmentedControl(
                "nodes-ssh",
                texts.get("input.nodes.ssh"),
                List.of("defaults", "own"),
                List.of(texts.get("input.nodes.ssh.defaults"), texts.get("input.nodes.ssh.own")));
        pills.onSelected(index -> model.setOverriding(index == 1));
        HBox choice = new HBox(Labels.singleLine(texts.get("input.nodes.ssh"), "h-field-label"), pills);
        choice.getStyleClass().add("h-field");
        rows = new SshSettingsForm("nodes.ssh", model, texts, desktop);
        rows.visibleProperty().bind(model.overridingProperty());
        rows.managedProperty().bind(rows.visibleProperty());
        setSpacing(9);
        getChildren().addAll(choice, rows);
        model.overridingProperty().addListener((observable, oldValue, newValue) -> pills.select(newValue ? 1 : 0));
        pills.select(model.overridingProperty().getValue() ? 1 : 0);
    }

    boolean focus(FieldPath field) {
        return rows.isVisible() && rows.focus(field);
    }
}
