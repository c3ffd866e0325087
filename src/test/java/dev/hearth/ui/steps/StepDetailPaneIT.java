// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.steps;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hearth.engine.state.StepStatus;
import dev.hearth.i18n.Texts;
import dev.hearth.ui.fx.Theme;
import dev.hearth.ui.graph.PlanLabels;
import dev.hearth.ui.testing.Fx;
import dev.hearth.ui.testing.HeadlessToolkit;
import dev.hearth.ui.testing.Screenshots;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import javafx.beans.property.SimpleObjectProperty;
import javafx.stage.Stage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(HeadlessToolkit.class)
class StepDetailPaneIT {
    private static StepDetail step(int ordinal, StepStatus status) {
        return new StepDetail(
                ordinal,
                "Step " + ordinal,
                "node1",
                status,
                false,
                List.of(new StepDetail.Fact("changes", "a line\n".repeat(60), false)),
                Optional.empty(),
                Optional.empty());
    }

    @Test
    void scrollsToTopOnlyWhenAnotherStepIsSelected() {
        SimpleObjectProperty<Optional<StepDetail>> detail =
                new SimpleObjectProperty<>(Optional.of(step(1, StepStatus.ACTING)));
        StepDetailPane pane =
                Fx.get(() -> new StepDetailPane(detail, new PlanLabels(Texts.forLocale(Locale.ENGLISH)), List::of));
        Stage stage = Fx.get(() -> Screenshots.show(Theme.LIGHT, pane, 400, 200));
        Screenshots.settle(stage);
        Fx.run(() -> {
            pane.setVvalue(1);
            detail.set(Optional.of(step(1, StepStatus.DONE)));
            assertEquals(1, pane.getVvalue(), "an update of the same step keeps the scroll position");
            detail.set(Optional.of(step(2, StepStatus.WAITING)));
            assertEquals(0, pane.getVvalue());
            stage.close();
        });
    }
}
