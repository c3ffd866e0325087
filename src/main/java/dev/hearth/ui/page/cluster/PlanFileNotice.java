// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.cluster;

import dev.hearth.application.SyncPlanFile;
import dev.hearth.domain.problem.Severity;
import dev.hearth.i18n.Texts;
import dev.hearth.ui.control.Buttons;
import dev.hearth.ui.control.ProblemView;
import dev.hearth.ui.wizard.AsyncValue;
import java.util.Map;
import java.util.Optional;
import javafx.beans.binding.Bindings;
import javafx.scene.control.Button;
import javafx.scene.layout.VBox;

/** Says that the plan file and the cluster's plan differ, and offers to bring them in step. */
final class PlanFileNotice extends VBox {
    private final PlanFileViewModel model;
    private final MaintenanceControls controls;
    private final Texts texts;
    private AsyncValue.State<Optional<SyncPlanFile.Difference>> shown = AsyncValue.State.idle();

    PlanFileNotice(PlanFileViewModel model, MaintenanceControls controls) {
        this.model = model;
        this.controls = controls;
        this.texts = controls.model().texts();
        setId("cluster-plan-file");
        managedProperty().bind(Bindings.isNotEmpty(getChildren()));
        model.comparisonProperty().subscribe(state -> {
            boolean finished = state.value().isPresent() || state.problem().isPresent();
            if (finished && !state.equals(shown)) {
                shown = state;
                getChildren()
                        .setAll(state
                                .problem()
                                .map(problem -> ProblemView.of(problem.withSeverity(Severity.SHOULD_FIX), texts))
                                .or(() -> state.value().orElseThrow().map(this::describe))
                                .map(view -> view.withLinks(help(Buttons.link(
                                        "plan-file-unlink",
                                        texts.get("cluster.plan-file.unlink"),
                                        model::stopComparing))))
                                .stream()
                                .toList());
            }
        });
    }

    private ProblemView describe(SyncPlanFile.Difference difference) {
        String key = difference.outdated() ? "cluster.plan-file.outdated" : "cluster.plan-file.differs";
        Map<String, ?> values =
                Map.of("file", String.valueOf(difference.file().getFileName()), "path", difference.file());
        String body = texts.get(key + ".text", values)
                + (difference.onlyNodes() ? "" : " " + texts.get("cluster.plan-file.rewrites"));
        ProblemView view = new ProblemView(Severity.INFO, texts.get(key, values), body, texts);
        Runnable update = () -> model.update(difference);
        return difference.outdated()
                ? view.withAction(help(Buttons.of("plan-file-update", texts.get("cluster.plan-file.update"), update)))
                : view.withAction(help(Buttons.of(
                                "plan-file-load",
                                texts.get("cluster.plan-file.load"),
                                () -> model.open(difference.file()))))
                        .withLinks(help(
                                Buttons.link("plan-file-update", texts.get("cluster.plan-file.overwrite"), update)));
    }

    private Button help(Button button) {
        return Buttons.withHelp(controls.whileIdle(button), texts.get("help." + button.getId()));
    }
}
