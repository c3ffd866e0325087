// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.wizard;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hearth.text.Texts;
import dev.hearth.ui.kit.HeadlessToolkit;
import dev.hearth.ui.kit.Ui;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(HeadlessToolkit.class)
class StepItemTest {
    @Test
    void thePageThatIsShownHasItsNumberHoweverItStands() {
        StepItem item = Ui.get(() -> new StepItem(PageId.NODES, 2, Texts.in(Locale.ENGLISH)));
        assertEquals(
                List.of(StepState.values()),
                Arrays.stream(StepState.values())
                        .filter(state -> numbered(item, state, true))
                        .toList());
        assertEquals(
                List.of(StepState.EMPTY, StepState.LEFT_OUT),
                Arrays.stream(StepState.values())
                        .filter(state -> numbered(item, state, false))
                        .toList());
    }

    private static boolean numbered(StepItem item, StepState state, boolean current) {
        return Ui.get(() -> {
            item.show(state, current, true, "");
            return item.getGraphic().lookup(".h-disc-number") != null;
        });
    }
}
