// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.cluster;

import dev.hearth.domain.cluster.VolumeInventory;
import dev.hearth.i18n.HealthText;
import dev.hearth.i18n.Texts;
import dev.hearth.ui.control.Buttons;
import dev.hearth.ui.control.DialogField;
import dev.hearth.ui.control.IconText;
import dev.hearth.ui.control.Labels;
import dev.hearth.ui.fx.Icon;
import dev.hearth.ui.wizard.DesktopIntegration;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import javafx.beans.binding.Bindings;
import javafx.beans.property.BooleanProperty;
import javafx.beans.property.StringProperty;
import javafx.beans.value.ObservableValue;
import javafx.geometry.Insets;
import javafx.scene.Node;
import javafx.scene.control.CheckBox;
import javafx.scene.control.PasswordField;
import javafx.scene.control.TextField;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;

/**
 * Builds the rows of a maintenance dialog. A row called {@code name} has the id {@code maintenance-<name>}, the label
 * {@code maintenance.field.<name>} and the help {@code help.maintenance-<name>}.
 */
final class OperationForm {

    private final VBox rows = new VBox(12);
    private final MaintenanceViewModel model;
    private final DesktopIntegration desktop;
    private final Texts texts;

    OperationForm(MaintenanceViewModel model, DesktopIntegration desktop) {
        this.model = model;
        this.desktop = desktop;
        this.texts = model.texts();
    }

    VBox rows() {
        return rows;
    }

    <T extends Node> T add(T row) {
        rows.getChildren().add(row);
        return row;
    }

    void paragraph(String text) {
        add(Labels.wrapping(text));
    }

    Node hint(String text) {
        return add(Labels.wrapping(text, "h-muted", "h-small"));
    }

    void note(String name, boolean warning, String text) {
        add(new IconText(warning ? Icon.WARNING : Icon.INFO, warning ? "h-warn" : "h-running", text))
                .setId("maintenance-" + name);
    }

    void list(String name, List<String> lines) {
        VBox items = new VBox(
                4, lines.stream().map(line -> Labels.wrapping("•  " + line)).toArray(Node[]::new));
        items.setPadding(new Insets(0, 0, 0, 26));
        add(items).setId("maintenance-" + name + "-list");
    }

    /** @param volumes empty if they are unknown */
    void volumes(Optional<VolumeInventory> volumes, String consequence) {
        List<String> lines = HealthText.describeVolumes(volumes, consequence, texts);
        note("apps", volumes.isEmpty() || lines.size() > 1, lines.getFirst());
        if (lines.size() > 1) {
            list("apps", lines.subList(1, lines.size()));
        }
    }

    void checkBox(String name, BooleanProperty selected) {
        CheckBox box = add(new CheckBox(label(name)));
        box.setId("maintenance-" + name);
        box.setAccessibleText(box.getText());
        box.setWrapText(true);
        box.selectedProperty().bindBidirectional(selected);
        Buttons.withHelp(box, texts.get("help.maintenance-" + name));
    }

    HBox text(String name, StringProperty text) {
        return field(name, new TextField(), text);
    }

    HBox secret(String name, StringProperty text) {
        return field(name, new PasswordField(), text);
    }

    void fileToOpen(String name, StringProperty path) {
        file(name, path, () -> desktop.chooseFile(label(name)));
    }

    void fileToSave(String name, StringProperty path, String suggestedName) {
        file(name, path, () -> desktop.chooseSaveFile(label(name), suggestedName));
    }

    private void file(String name, StringProperty path, Supplier<Optional<Path>> chooser) {
        text(name, path)
                .getChildren()
                .add(Buttons.of(
                        "maintenance-" + name + "-choose",
                        Icon.OPEN,
                        texts.get("input.choose"),
                        () -> chooser.get().ifPresent(file -> path.set(file.toString()))));
    }

    private HBox field(String name, TextField input, StringProperty text) {
        input.setAccessibleHelp(texts.get("help.maintenance-" + name));
        HBox row = DialogField.of("maintenance-" + name, input, label(name), text, model::confirm);
        row.getStyleClass().add("dashboard-field");
        return add(row);
    }

    void showWhile(ObservableValue<Boolean> shown, Node row) {
        row.visibleProperty().bind(shown);
        row.managedProperty().bind(shown);
    }

    /** Adds rows that are built again whenever the value changes. */
    <T> Region section(ObservableValue<T> value, BiConsumer<OperationForm, T> builder) {
        OperationForm nested = new OperationForm(model, desktop);
        showWhile(Bindings.isNotEmpty(nested.rows.getChildren()), add(nested.rows));
        value.subscribe(current -> {
            nested.rows.getChildren().clear();
            builder.accept(nested, current);
        });
        return nested.rows;
    }

    /** Replaces the dialog with that of another operation. */
    void switchTo(MaintenanceAction action) {
        model.open(action);
    }

    private String label(String name) {
        return texts.get("maintenance.field." + name);
    }
}
