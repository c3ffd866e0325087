// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.cluster;

import dev.hearth.application.run.OperationType;
import dev.hearth.ui.control.Buttons;
import dev.hearth.ui.fx.Icon;
import java.util.List;
import javafx.beans.value.ObservableValue;
import javafx.scene.control.Button;
import javafx.scene.control.MenuButton;
import javafx.scene.control.MenuItem;
import javafx.scene.layout.FlowPane;

/** Buttons for the maintenance operations, each of which asks for confirmation. Infrequent operations are in a menu. */
final class MaintenanceButtons extends FlowPane {
    private static final List<OperationType> FREQUENT = List.of(
            OperationType.REPAIR,
            OperationType.UPGRADE,
            OperationType.GROWTH,
            OperationType.REMOVAL,
            OperationType.SNAPSHOT);
    private static final List<OperationType> INFREQUENT =
            List.of(OperationType.DRILL, OperationType.KIT_CHECK, OperationType.SEALING_KEY, OperationType.UNINSTALL);

    private final MaintenanceViewModel model;

    MaintenanceButtons(MaintenanceViewModel model) {
        super(8, 6);
        this.model = model;
        ObservableValue<Boolean> noSpec = model.cluster().specProperty().map(spec -> spec.isEmpty());
        for (OperationType operation : FREQUENT) {
            Button button = Buttons.of(
                    "cluster-" + operation.id(),
                    MaintenanceDialog.icon(operation),
                    label(operation),
                    () -> model.openConfirmation(operation),
                    "small");
            Buttons.withHelp(button, model.texts().get("help.cluster-" + operation.id()));
            button.disableProperty()
                    .bind(
                            operation == OperationType.REPAIR
                                    ? model.cluster().dryRunProperty().map(dryRun -> dryRun.count() == 0)
                                    : noSpec);
            if (operation == OperationType.UPGRADE) {
                button.visibleProperty().bind(model.upgradeProperty().map(patch -> patch.isPresent()));
                button.managedProperty().bind(button.visibleProperty());
            }
            getChildren().add(button);
        }
        MenuButton more = new MenuButton(model.texts().get("cluster.more"), Icon.MORE.create());
        more.setId("cluster-more");
        more.setMnemonicParsing(true);
        more.setAccessibleText(more.getText().replace("_", ""));
        more.getStyleClass().add("small");
        Buttons.withHelp(more, model.texts().get("help.cluster-more"));
        more.disableProperty().bind(noSpec);
        INFREQUENT.forEach(operation -> more.getItems().add(menuItem(operation)));
        getChildren().add(more);
    }

    private MenuItem menuItem(OperationType operation) {
        MenuItem item =
                new MenuItem(label(operation), MaintenanceDialog.icon(operation).create());
        item.setId("cluster-" + operation.id());
        item.setMnemonicParsing(true);
        item.setOnAction(event -> model.openConfirmation(operation));
        return item;
    }

    private String label(OperationType operation) {
        return model.texts().get("aftercare." + operation.id());
    }
}
