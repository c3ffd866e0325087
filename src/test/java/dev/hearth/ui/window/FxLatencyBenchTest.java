// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.window;

import dev.hearth.i18n.Texts;
import dev.hearth.ui.testing.AppFixture;
import dev.hearth.ui.testing.FxLatencyMonitor;
import dev.hearth.ui.testing.HeadlessToolkit;
import dev.hearth.ui.testing.InstrumentedAdapters;
import dev.hearth.ui.testing.WizardTour;
import java.util.Locale;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Prints the longest stall of the FX thread on each wizard page. Users notice stalls from about 100 ms. The first round
 * includes class loading. Results are printed, not asserted.
 */
@Tag("bench")
@ExtendWith(HeadlessToolkit.class)
class FxLatencyBenchTest {
    @Test
    void measuresLongestStallPerPage() {
        measure("cold");
        measure("warm");
    }

    private static void measure(String round) {
        try (AppFixture app = AppFixture.withRealTime(new InstrumentedAdapters(), Texts.forLocale(Locale.ENGLISH));
                FxLatencyMonitor monitor = new FxLatencyMonitor()) {
            new WizardWalkthrough(app, page -> {
                        monitor.startStep(page.id());
                        WizardTour.preloadPages(app);
                    })
                    .run();
            monitor.longestByStep()
                    .forEach((page, stall) -> System.out.printf(
                            "%s %-12s %4d ms CPU, %4d ms waiting  %s%n",
                            round, page, stall.cpuMillis(), stall.waitMillis(), stall.lastFrame()));
        }
    }
}
