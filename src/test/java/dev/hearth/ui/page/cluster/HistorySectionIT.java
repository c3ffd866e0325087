// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hearth.i18n.Texts;
import dev.hearth.ui.testing.Fx;
import dev.hearth.ui.testing.HeadlessToolkit;
import dev.hearth.ui.wizard.PageContext;
import java.util.ArrayList;
import java.util.List;
import javafx.scene.control.Labeled;
import javafx.scene.control.ListView;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(HeadlessToolkit.class)
class HistorySectionIT {
    @Test
    void showsLoadingUntilRunsAreListed() {
        ListView<?> runs = load(DashboardFixture.shared(3));
        assertEquals(1, Fx.get(() -> runs.getItems().size()));
    }

    @Test
    void saysSoIfThereAreNoRuns() {
        ListView<?> runs = load(DashboardFixture.planned(1, plan -> plan));
        assertEquals("No run has been started on this computer.", Fx.get(() -> placeholder(runs)));
    }

    private static ListView<?> load(DashboardFixture fixture) {
        return Fx.get(() -> {
            List<Runnable> background = new ArrayList<>();
            Texts texts = fixture.context().texts();
            RunHistoryViewModel model = new RunHistoryViewModel(
                    new PageContext(fixture.draft, texts, Runnable::run, background::add, () -> fixture.now),
                    fixture.cluster.adapters.useCases().runPlan());
            ListView<?> runs = (ListView<?>) new HistorySection(model, texts).lookup("#history-runs");
            model.load();
            assertEquals("Loading runs …", placeholder(runs));
            background.forEach(Runnable::run);
            return runs;
        });
    }

    private static String placeholder(ListView<?> runs) {
        return ((Labeled) runs.getPlaceholder()).getText();
    }
}
