// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.cluster;

import dev.hearth.domain.cluster.LocalVolume;
import dev.hearth.text.Texts;
import dev.hearth.ui.component.Buttons;
import dev.hearth.ui.component.Column;
import dev.hearth.ui.component.Fact;
import dev.hearth.ui.component.ProblemRow;
import dev.hearth.ui.component.Scroll;
import dev.hearth.ui.component.Words;
import dev.hearth.ui.fx.Icon;
import dev.hearth.ui.fx.SteadySign;
import dev.hearth.ui.wizard.Inquiry;
import java.util.List;
import java.util.Map;
import javafx.geometry.Insets;
import javafx.scene.Node;
import javafx.scene.control.CheckBox;

/**
 * The volumes that are lost with the node that leaves, and the tick without which it stays; nothing as long as there
 * are none.
 */
final class VolumesPane extends Column {
    /** Of the list, in pixels. */
    private static final double LIST = 110;
    /** Where the sentence above begins, beside its picture; in pixels. */
    private static final double INDENT = 26;

    private final AftercareViewModel model;
    private final Texts texts;

    VolumesPane(AftercareViewModel model) {
        super(8);
        this.model = model;
        this.texts = model.texts();
        setId("aftercare-volumes");
        SteadySign.orNothing(model.volumesProperty(), Inquiry.State::asking).subscribe(found -> {
            getChildren().setAll(found.map(this::parts).orElse(List.of()));
            setVisible(!getChildren().isEmpty());
            setManaged(!getChildren().isEmpty());
        });
    }

    private List<Node> parts(Inquiry.State<List<LocalVolume>> found) {
        String node = model.chosenProperty().get();
        if (found.asking()) {
            return List.of(new Fact(
                    Icon.INFO, "h-running", texts.get("aftercare.volumes.looking", Map.of("node", node)), "h-small"));
        }
        if (found.problem().isPresent()) {
            return List.of(
                    new Fact(
                            Icon.WARNING,
                            "h-warn",
                            texts.get("aftercare.volumes.unknown", Map.of("node", node)),
                            "h-small"),
                    new ProblemRow(found.problem().get(), texts));
        }
        return found.answer()
                .filter(volumes -> !volumes.isEmpty())
                .map(volumes -> List.of(
                        new Fact(
                                Icon.WARNING,
                                "h-warn",
                                texts.get("aftercare.volumes.lost", Map.of("node", node)),
                                "h-small"),
                        list(volumes),
                        tick()))
                .orElse(List.of());
    }

    private Node list(List<LocalVolume> volumes) {
        Column rows = new Column(4);
        rows.setPadding(new Insets(0, 0, 0, INDENT));
        volumes.forEach(volume -> rows.getChildren()
                .add(Words.of(
                        volume.pods().isEmpty()
                                ? volume.title()
                                : texts.get(
                                        "aftercare.volumes.used",
                                        Map.of("volume", volume.title(), "pods", String.join(", ", volume.pods()))),
                        "h-small")));
        Scroll scroll = Scroll.list("aftercare-volumes-list", texts.get("aftercare.volumes"), rows);
        scroll.setMaxHeight(LIST);
        return scroll;
    }

    private Node tick() {
        CheckBox losing = new CheckBox(texts.get("aftercare.volumes.accept"));
        losing.setId("aftercare-losing");
        losing.setAccessibleText(losing.getText());
        Buttons.says(losing, texts.get("help.aftercare-losing"));
        losing.setWrapText(true);
        losing.selectedProperty().bindBidirectional(model.losingProperty());
        return losing;
    }
}
