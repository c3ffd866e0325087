// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.certificates;

import atlantafx.base.theme.Styles;
import dev.hearth.domain.problem.FieldPath;
import dev.hearth.i18n.Texts;
import dev.hearth.ui.control.Buttons;
import dev.hearth.ui.control.FormPage;
import dev.hearth.ui.control.Labels;
import dev.hearth.ui.control.TextRow;
import dev.hearth.ui.draft.FieldModel;
import dev.hearth.ui.fx.Icon;
import dev.hearth.ui.page.certificates.ExternalServicesViewModel.Row;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.CheckBox;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;
import javafx.util.Subscription;

/** Lists services on the LAN that run outside the cluster, such as a NAS, one per row. */
final class ExternalServicesCard extends VBox {
    private static final double ADDRESS_WIDTH = 132;
    private static final double PORT_WIDTH = 76;
    private final ExternalServicesViewModel model;
    private final Texts texts;
    private final VBox table = new VBox(6);
    private final List<TextRow> inputs = new ArrayList<>();
    private final Button add;
    /** Subscriptions of the displayed rows. They must be cancelled because the field models outlive the rows. */
    private Subscription schemeSubscriptions = Subscription.EMPTY;

    ExternalServicesCard(ExternalServicesViewModel model, Texts texts) {
        this.model = model;
        this.texts = texts;
        add = Buttons.link("add-service", texts.get("services.add"), this::add);
        getStyleClass().add("h-card");
        setSpacing(6);
        getChildren()
                .addAll(
                        new HBox(8, Labels.wrapping(texts.get("services.title"), "h-strong"), Labels.spacer(), add),
                        FormPage.paragraph(texts.get("services.text")),
                        table);
        model.count().subscribe(this::show);
    }

    boolean focus(FieldPath field) {
        for (TextRow input : inputs) {
            if (input.model().field().equals(field)) {
                input.input().requestFocus();
                return true;
            }
        }
        return false;
    }

    private void add() {
        model.add();
        inputs.get(inputs.size() - 3).input().requestFocus();
    }

    private void remove(int index) {
        model.remove(index);
        add.requestFocus();
    }

    private void show(int count) {
        inputs.clear();
        schemeSubscriptions.unsubscribe();
        schemeSubscriptions = Subscription.EMPTY;
        table.getChildren().clear();
        for (int index = 0; index < count; index++) {
            table.getChildren().add(row(index, model.row(index)));
        }
        table.setManaged(count > 0);
    }

    private Node row(int index, Row row) {
        TextRow name = input(row.name(), "services.name", index);
        HBox.setHgrow(name, Priority.ALWAYS);
        TextRow address = input(row.address(), "services.address", index);
        address.setPrefWidth(ADDRESS_WIDTH);
        address.setMinWidth(ADDRESS_WIDTH);
        TextRow port = input(row.port(), "services.port", index);
        port.setPrefWidth(PORT_WIDTH);
        port.setMinWidth(PORT_WIDTH);
        CheckBox tls = new CheckBox(texts.get("services.https"));
        tls.setId("services-scheme-" + index);
        tls.setAccessibleText(texts.get("services.https.of", Map.of("number", index + 1)));
        Buttons.withHelp(tls, texts.get("help.services-https"));
        tls.setMinWidth(USE_PREF_SIZE);
        schemeSubscriptions = schemeSubscriptions.and(
                row.scheme().textProperty().subscribe(scheme -> tls.setSelected(scheme.equals("https"))));
        tls.setOnAction(event -> row.scheme().textProperty().set(tls.isSelected() ? "https" : "http"));
        Button remove = Buttons.withHelp(
                Buttons.of(
                        "remove-service-" + index,
                        Icon.REMOVE,
                        "",
                        () -> remove(index),
                        Styles.FLAT,
                        Styles.BUTTON_ICON),
                texts.get("help.remove-service"));
        remove.setAccessibleText(texts.get("services.remove", Map.of("number", index + 1)));
        HBox rowBox = new HBox(8, name, address, port, tls, remove);
        rowBox.setAlignment(Pos.CENTER_LEFT);
        return rowBox;
    }

    private TextRow input(FieldModel field, String key, int index) {
        TextRow input = new TextRow(field, key, texts, "h-mono").withoutLabel();
        input.input().setId(key.replace('.', '-') + "-" + index);
        inputs.add(input);
        return input;
    }
}
