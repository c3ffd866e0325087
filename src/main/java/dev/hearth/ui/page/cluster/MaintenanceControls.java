// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.cluster;

import dev.hearth.application.run.OperationType;
import dev.hearth.i18n.Texts;
import dev.hearth.ui.control.Buttons;
import dev.hearth.ui.fx.Icon;
import java.util.List;
import javafx.scene.control.Button;
import javafx.scene.control.MenuButton;
import javafx.scene.control.MenuItem;
import javafx.scene.layout.Region;

/** Creates the controls that open the confirmation of a maintenance operation. */
final class MaintenanceControls {
    /** The entries of the More menu, in order. */
    private static final List<OperationType> MORE = List.of(
            OperationType.REPAIR,
            OperationType.REMOVAL,
            OperationType.SNAPSHOT,
            OperationType.FAILOVER_TEST,
            OperationType.KIT_CHECK,
            OperationType.SEALING_KEY,
            OperationType.UNINSTALL);

    private final MaintenanceViewModel model;
    private final Texts texts;

    MaintenanceControls(MaintenanceViewModel model) {
        this.model = model;
        this.texts = model.texts();
    }

    /**
     * Creates a button with the id {@code cluster-<operation>}. Its help is the text {@code help.cluster-<operation>}.
     */
    Button button(OperationType operation, String... styleClasses) {
        String id = "cluster-" + operation.id();
        Button button = Buttons.of(
                id,
                MaintenanceDialog.icon(operation),
                label(operation),
                () -> model.openConfirmation(operation),
                styleClasses);
        button.setMinWidth(Region.USE_PREF_SIZE);
        button.disableProperty().bind(model.cluster().specProperty().map(spec -> spec.isEmpty()));
        return Buttons.withHelp(button, texts.get("help." + id));
    }

    MenuButton moreMenu() {
        MenuButton more = new MenuButton(texts.get("cluster.more"), Icon.MORE.create());
        more.setId("cluster-more");
        more.setMnemonicParsing(true);
        more.setAccessibleText(more.getText().replace("_", ""));
        more.setMinWidth(Region.USE_PREF_SIZE);
        more.disableProperty().bind(model.cluster().specProperty().map(spec -> spec.isEmpty()));
        MORE.forEach(operation -> more.getItems().add(menuItem(operation)));
        return Buttons.withHelp(more, texts.get("help.cluster-more"));
    }

    private MenuItem menuItem(OperationType operation) {
        MenuItem item =
                new MenuItem(label(operation), MaintenanceDialog.icon(operation).create());
        item.setId("more-" + operation.id());
        item.setMnemonicParsing(true);
        item.setOnAction(event -> model.openConfirmation(operation));
        return item;
    }

    private String label(OperationType operation) {
        return texts.get("maintenance." + operation.id());
    }
}
