// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.cluster;

import dev.hearth.domain.cluster.LocalVolume;
import dev.hearth.i18n.Texts;
import dev.hearth.ui.control.Buttons;
import dev.hearth.ui.control.IconText;
import dev.hearth.ui.control.Labels;
import dev.hearth.ui.control.ProblemRow;
import dev.hearth.ui.control.UncachedScrollPane;
import dev.hearth.ui.fx.DelayedBusyIndicator;
import dev.hearth.ui.fx.Icon;
import dev.hearth.ui.wizard.AsyncValue;
import java.util.List;
import java.util.Map;
import javafx.geometry.Insets;
import javafx.scene.Node;
import javafx.scene.control.CheckBox;
import javafx.scene.layout.VBox;

/**
 * Lists the volumes that are lost with the removed node, with the checkbox that the removal requires. Hidden if there
 * are none.
 */
final class VolumesPane extends VBox {
    /** Maximum height of the list, in pixels. */
    private static final double LIST_MAX_HEIGHT = 110;
    /** Indent in pixels that aligns the list with the text beside the icon above it. */
    private static final double INDENT = 26;

    private final MaintenanceViewModel model;
    private final Texts texts;

    VolumesPane(MaintenanceViewModel model) {
        super(8);
        this.model = model;
        this.texts = model.texts();
        setId("maintenance-volumes");
        DelayedBusyIndicator.ofOptional(model.volumesProperty(), AsyncValue.State::loading)
                .subscribe(query -> {
                    getChildren().setAll(query.map(this::contentFor).orElse(List.of()));
                    setVisible(!getChildren().isEmpty());
                    setManaged(!getChildren().isEmpty());
                });
    }

    private List<Node> contentFor(AsyncValue.State<List<LocalVolume>> query) {
        String node = model.selectionProperty().get();
        if (query.loading()) {
            return List.of(new IconText(
                    Icon.INFO, "h-running", texts.get("maintenance.volumes.loading", Map.of("node", node)), "h-small"));
        }
        if (query.problem().isPresent()) {
            return List.of(
                    new IconText(
                            Icon.WARNING,
                            "h-warn",
                            texts.get("maintenance.volumes.unknown", Map.of("node", node)),
                            "h-small"),
                    new ProblemRow(query.problem().get(), texts));
        }
        return query.value()
                .filter(volumes -> !volumes.isEmpty())
                .map(volumes -> List.of(
                        new IconText(
                                Icon.WARNING,
                                "h-warn",
                                texts.get("maintenance.volumes.lost", Map.of("node", node)),
                                "h-small"),
                        volumeList(volumes),
                        acceptanceCheckBox()))
                .orElse(List.of());
    }

    private Node volumeList(List<LocalVolume> volumes) {
        VBox rows = new VBox(4);
        rows.setPadding(new Insets(0, 0, 0, INDENT));
        volumes.forEach(volume -> rows.getChildren()
                .add(Labels.wrapping(
                        volume.pods().isEmpty()
                                ? volume.title()
                                : texts.get(
                                        "maintenance.volumes.used",
                                        Map.of("volume", volume.title(), "pods", String.join(", ", volume.pods()))),
                        "h-small")));
        UncachedScrollPane scroll =
                UncachedScrollPane.focusableList("maintenance-volumes-list", texts.get("maintenance.volumes"), rows);
        scroll.setMaxHeight(LIST_MAX_HEIGHT);
        return scroll;
    }

    private Node acceptanceCheckBox() {
        CheckBox acceptLoss = new CheckBox(texts.get("maintenance.volumes.accept"));
        acceptLoss.setId("maintenance-losing");
        acceptLoss.setAccessibleText(acceptLoss.getText());
        Buttons.withHelp(acceptLoss, texts.get("help.maintenance-losing"));
        acceptLoss.setWrapText(true);
        acceptLoss.selectedProperty().bindBidirectional(model.volumeLossAcceptedProperty());
        return acceptLoss;
    }
}
