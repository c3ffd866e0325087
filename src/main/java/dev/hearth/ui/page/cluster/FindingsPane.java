// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.cluster;

import dev.hearth.domain.problem.Severity;
import dev.hearth.ui.control.Buttons;
import dev.hearth.ui.control.ProblemView;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javafx.scene.Node;
import javafx.scene.layout.VBox;

/** Shows the first finding with its remedy. The others, which are often its consequences, unfold on request. */
final class FindingsPane extends VBox {
    private final MaintenanceControls controls;
    private List<Finding> shown = List.of();
    private boolean unfolded;

    FindingsPane(MaintenanceControls controls) {
        super(10);
        this.controls = controls;
        setId("cluster-problems");
        managedProperty().bind(visibleProperty());
        setVisible(false);
    }

    void show(List<Finding> findings) {
        // Rebuilding unchanged views would close their Details and take the focus from their buttons.
        if (!findings.equals(shown)) {
            shown = findings;
            rebuild();
        }
    }

    private void rebuild() {
        String focusedId = isFocusWithin() ? getScene().getFocusOwner().getId() : null;
        getChildren().clear();
        for (Finding finding : shown.stream().limit(unfolded ? shown.size() : 1).toList()) {
            int index = getChildren().size();
            ProblemView view = controls.view(finding, index == 0 ? "cluster-remedy" : "cluster-remedy-" + index);
            if (index == 0 && shown.size() > 1) {
                String text = controls.model()
                        .texts()
                        .get(
                                unfolded ? "cluster.problems.fewer" : "cluster.problems.more",
                                Map.of("count", shown.size() - 1));
                view.withLinks(Buttons.link("cluster-problems-more", text, () -> {
                    unfolded = !unfolded;
                    rebuild();
                }));
            }
            if (index == 0 && finding.severity() == Severity.BLOCKING) {
                view.withLinks(controls.diagnosticsLink("cluster-diagnostics"));
            }
            getChildren().add(view);
        }
        setVisible(!shown.isEmpty());
        if (focusedId != null) {
            Optional.ofNullable(lookup("#" + focusedId)).ifPresent(Node::requestFocus);
        }
    }
}
