// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.review;

import dev.hearth.engine.plan.PlannedChange;
import dev.hearth.i18n.Texts;
import dev.hearth.ui.control.ExpandButton;
import dev.hearth.ui.control.IconText;
import dev.hearth.ui.control.Labels;
import dev.hearth.ui.dryrun.ChangeLabels;
import dev.hearth.ui.dryrun.ChangeRows;
import dev.hearth.ui.dryrun.DryRunResult;
import dev.hearth.ui.fx.Icon;
import java.util.List;
import java.util.Map;
import javafx.geometry.Pos;
import javafx.scene.control.Label;
import javafx.scene.input.MouseButton;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;

/**
 * The collapsible list of changes on one target (a node, the cluster or this computer). The instance is reused during a
 * dry run, so that it keeps its focus and expansion state.
 */
final class TargetChangesGroup extends VBox {
    private final ChangeRows rows;
    private final Texts texts;
    private final VBox body = new VBox(4);
    private final Label count = Labels.singleLine("", "h-small", "h-muted");
    /** The reboot warning, which stays visible while the group is collapsed. */
    private final IconText reboot;

    private final ExpandButton toggle;
    private Map<String, List<PlannedChange>> shown = Map.of();

    /**
     * Creates the group.
     *
     * @param login the account that Hearth uses on the target, or empty if it does not log in
     */
    TargetChangesGroup(String target, String login, ChangeRows rows, Texts texts) {
        super(4);
        this.rows = rows;
        this.texts = texts;
        setId("changes-" + target);
        Map<String, String> name = Map.of("place", new ChangeLabels(texts).target(target));
        toggle = new ExpandButton(
                "toggle-" + target,
                texts.get("review.changes.expand", name),
                texts.get("review.changes.collapse", name),
                false,
                body);
        HBox title = rows.header(target);
        title.getChildren().addAll(count, Labels.spacer(), Labels.singleLine(login, "h-small", "h-muted"));
        HBox.setHgrow(title, Priority.ALWAYS);
        HBox header = new HBox(8, title, toggle);
        header.setAlignment(Pos.CENTER_LEFT);
        title.setOnMouseClicked(click -> {
            if (click.getButton() == MouseButton.PRIMARY) {
                toggle.fire();
            }
        });
        reboot = new IconText(Icon.WARNING, "h-warn", texts.get("review.changes.reboot"), "h-small");
        reboot.setId("restarts-" + target);
        reboot.managedProperty().bind(reboot.visibleProperty());
        getChildren().addAll(header, reboot, body);
    }

    void setExpanded(boolean expanded) {
        toggle.expandedProperty().set(expanded);
    }

    void show(Map<String, List<PlannedChange>> byComponent) {
        if (byComponent.equals(shown)) {
            return;
        }
        shown = byComponent;
        int changeCount = DryRunResult.count(Map.of("", byComponent));
        count.setText(texts.get(
                changeCount == 1 ? "review.changes.count.one" : "review.changes.count",
                Map.of("count", String.valueOf(changeCount))));
        reboot.setVisible(DryRunResult.includesReboot(byComponent));
        body.getChildren().setAll(rows.rows(byComponent));
    }
}
