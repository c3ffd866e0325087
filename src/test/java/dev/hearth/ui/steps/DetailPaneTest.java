// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.steps;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hearth.engine.run.StepStatus;
import dev.hearth.text.Texts;
import dev.hearth.ui.fx.Theme;
import dev.hearth.ui.graph.PlanWords;
import dev.hearth.ui.kit.HeadlessToolkit;
import dev.hearth.ui.kit.Screenshots;
import dev.hearth.ui.kit.Ui;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import javafx.beans.property.SimpleObjectProperty;
import javafx.stage.Stage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(HeadlessToolkit.class)
class DetailPaneTest {
    private static StepDetail step(int ordinal, StepStatus status) {
        return new StepDetail(
                ordinal,
                "Step " + ordinal,
                "node1",
                status,
                false,
                List.of(new StepDetail.Fact("changes", "a line\n".repeat(60), false)),
                Optional.empty(),
                Optional.empty(),
                "");
    }

    @Test
    void anotherStepIsReadFromItsBeginning() {
        SimpleObjectProperty<Optional<StepDetail>> detail =
                new SimpleObjectProperty<>(Optional.of(step(1, StepStatus.ACTING)));
        DetailPane pane = Ui.get(() -> new DetailPane(detail, new PlanWords(Texts.in(Locale.ENGLISH)), List::of));
        Stage stage = Ui.get(() -> Screenshots.show(Theme.LIGHT, pane, 400, 200));
        Screenshots.settle(stage);
        Ui.run(() -> {
            pane.setVvalue(1);
            detail.set(Optional.of(step(1, StepStatus.DONE)));
            assertEquals(1, pane.getVvalue(), "who reads on is not sent back");
            detail.set(Optional.of(step(2, StepStatus.WAITING)));
            assertEquals(0, pane.getVvalue());
            stage.close();
        });
    }
}
