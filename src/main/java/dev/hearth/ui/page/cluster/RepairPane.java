// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.cluster;

import dev.hearth.domain.problem.Problem;
import dev.hearth.i18n.ProblemText;
import dev.hearth.i18n.Texts;
import dev.hearth.ui.control.Labels;
import dev.hearth.ui.control.ProblemRow;
import dev.hearth.ui.control.UncachedScrollPane;
import dev.hearth.ui.dryrun.ChangeRows;
import dev.hearth.ui.dryrun.DryRunResult;
import java.util.List;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.layout.VBox;

/** Shows why a repair is needed and what it would change, or why there is nothing to repair. */
final class RepairPane extends VBox {
    /** Maximum height of the list, in pixels. */
    private static final double MAX_HEIGHT = 300;

    private final ClusterViewModel cluster;
    private final Texts texts;
    private final Label summary = Labels.wrapping("", "h-medium");
    private final VBox rows = new VBox(14);
    private final UncachedScrollPane scroll;

    RepairPane(ClusterViewModel cluster) {
        super(10);
        this.cluster = cluster;
        this.texts = cluster.texts();
        summary.setId("maintenance-repair-summary");
        scroll = UncachedScrollPane.focusableList("maintenance-changes", texts.get("review.changes.title"), rows);
        scroll.setMinHeight(0);
        scroll.setMaxHeight(MAX_HEIGHT);
        scroll.prefViewportHeightProperty().bind(rows.heightProperty());
        getChildren().addAll(summary, scroll);
        // A dry run that was in progress when the dialog opened may finish while it is shown.
        cluster.refreshingProperty().when(sceneProperty().isNotNull()).subscribe(running -> update());
    }

    private void update() {
        DryRunResult dryRun = cluster.dryRunProperty().getValue();
        List<Problem> problems = cluster.problems().getValue();
        summary.setText(texts.get("maintenance.repair." + summaryKey(dryRun, problems)));
        rows.getChildren().clear();
        for (Problem problem : problems) {
            ProblemText text = ProblemText.of(problem, texts);
            // The fix of a problem that Repair solves would only say to click Repair.
            rows.getChildren()
                    .add(
                            dryRun.count() == 0
                                    ? new ProblemRow(problem, texts)
                                    : new VBox(
                                            2,
                                            Labels.wrapping(text.title(), "h-strong"),
                                            Labels.wrapping(text.found(), "h-small")));
        }
        cluster.statusProperty().getValue().ifPresent(status -> {
            rows.getChildren().addAll(new ChangeRows(status.prepared().plan(), texts).of(dryRun));
            if (dryRun.count() > 0) {
                rows.getChildren().add(reasons(status, dryRun));
            }
        });
        scroll.setVisible(!rows.getChildren().isEmpty());
        scroll.setManaged(scroll.isVisible());
    }

    private String summaryKey(DryRunResult dryRun, List<Problem> problems) {
        if (dryRun.count() > 0) {
            return "changes";
        } else if (cluster.refreshingProperty().getValue()) {
            return "checking";
        } else if (!cluster.secretPromptsProperty().getValue().isEmpty()) {
            return "password";
        }
        return problems.isEmpty() ? "none" : "manual";
    }

    /** Lists what each step with a change found. */
    private Node reasons(ClusterStepStates status, DryRunResult dryRun) {
        VBox reasons = new VBox(2, Labels.wrapping(texts.get("maintenance.repair.reasons"), "h-strong"));
        for (int ordinal : dryRun.changesByStep().keySet()) {
            String reason = texts.get(status.step(ordinal).work().reason());
            if (!reason.isBlank()) {
                reasons.getChildren()
                        .add(Labels.wrapping(
                                cluster.labels()
                                                .stepInLane(
                                                        status.prepared().plan().info(ordinal)) + ": " + reason,
                                "h-small"));
            }
        }
        reasons.setVisible(reasons.getChildren().size() > 1);
        reasons.setManaged(reasons.isVisible());
        return reasons;
    }
}
