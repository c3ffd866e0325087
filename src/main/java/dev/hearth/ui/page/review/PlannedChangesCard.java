// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.review;

import dev.hearth.application.run.PreparedPlan;
import dev.hearth.domain.cluster.NodeSpec;
import dev.hearth.engine.plan.PlannedChange;
import dev.hearth.i18n.Texts;
import dev.hearth.ui.control.Card;
import dev.hearth.ui.control.IconText;
import dev.hearth.ui.control.ScrollIntoView;
import dev.hearth.ui.dryrun.ChangeRows;
import dev.hearth.ui.fx.Icon;
import dev.hearth.ui.page.review.ReviewViewModel.State;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javafx.scene.Node;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;

/** Lists the changes found by the dry run, grouped by target and component. */
final class PlannedChangesCard extends VBox {
    /** With more nodes than this, all but the first start collapsed, because their changes are nearly identical. */
    private static final int MAX_EXPANDED_NODES = 3;

    private final ReviewViewModel model;
    private final Texts texts;
    private final ChangeFilterBar filter;
    private final VBox targetList = new VBox(14);
    private final Map<String, TargetChangesGroup> groups = new HashMap<>();
    private Optional<PreparedPlan> groupedPlan = Optional.empty();

    PlannedChangesCard(ReviewViewModel model, Texts texts) {
        this.model = model;
        this.texts = texts;
        targetList.setId("changes");
        filter = new ChangeFilterBar(model, texts);
        filter.managedProperty().bind(filter.visibleProperty());
        Card card = new Card(Icon.LIST, texts.get("review.changes.title"), filter, targetList);
        VBox.setVgrow(card, Priority.ALWAYS);
        getChildren().add(card);
        model.stateProperty().subscribe(state -> show());
        model.filterProperty().subscribe((oldValue, newValue) -> {
            resetExpansion();
            show();
        });
    }

    void focusSearch() {
        if (filter.isVisible()) {
            filter.focusSearch();
            ScrollIntoView.reveal(this);
        }
    }

    private void show() {
        State state = model.stateProperty().get();
        if (!groupedPlan.equals(state.prepared())) {
            groupedPlan = state.prepared();
            groups.clear();
        }
        filter.setVisible(state.dryRun().count() > 0);
        filter.show();
        List<Node> rows = new ArrayList<>();
        Map<String, Map<String, List<PlannedChange>>> shown = model.filteredChanges();
        state.prepared()
                .ifPresent(prepared -> shown.forEach((target, changes) -> {
                    TargetChangesGroup group = groups.computeIfAbsent(target, value -> createGroup(prepared, value));
                    group.show(changes);
                    rows.add(group);
                }));
        if (shown.isEmpty() && state.dryRun().count() > 0) {
            rows.add(new IconText(Icon.NOT_CHECKED, "h-muted", texts.get("review.filter.nothing"), "h-muted"));
        }
        if (!rows.equals(targetList.getChildren())) {
            targetList.getChildren().setAll(rows);
        }
    }

    private TargetChangesGroup createGroup(PreparedPlan prepared, String target) {
        Optional<NodeSpec> node = prepared.spec().nodes().stream()
                .filter(value -> value.name().equals(target))
                .findFirst();
        TargetChangesGroup group = new TargetChangesGroup(
                target,
                node.map(new PermissionsText(texts)::describe).orElse(""),
                new ChangeRows(prepared.plan(), prepared.components(), texts),
                texts);
        group.setExpanded(isExpandedByDefault(prepared, target));
        return group;
    }

    private boolean isExpandedByDefault(PreparedPlan prepared, String target) {
        List<NodeSpec> nodes = prepared.spec().nodes();
        return !model.filterProperty().get().matchesAll()
                || nodes.size() <= MAX_EXPANDED_NODES
                || nodes.stream().skip(1).noneMatch(node -> node.name().equals(target));
    }

    /** Expands all groups while a filter is active, and restores the defaults when it is cleared. */
    private void resetExpansion() {
        groupedPlan.ifPresent(prepared ->
                groups.forEach((target, group) -> group.setExpanded(isExpandedByDefault(prepared, target))));
    }
}
