// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.cluster;

import dev.hearth.domain.platform.MoreCopies;
import dev.hearth.engine.plan.StepId;
import dev.hearth.engine.run.Entry;
import dev.hearth.engine.run.Event;
import java.util.List;

/** Whether a cluster was smaller once: who began with three nodes was asked then what there is to be more of. */
final class Grown {
    private static final List<StepId> BUILDING = List.of(StepId.of("cluster/vip"), StepId.of("cluster/verify"));

    private Grown() {}

    /** @param entries what was kept of its runs */
    static boolean is(List<Entry> entries) {
        return entries.stream()
                .anyMatch(entry -> entry.event() instanceof Event.RunStarted run
                        && run.steps().containsAll(BUILDING)
                        && run.steps().stream()
                                        .filter(step -> step.value().endsWith("/connect"))
                                        .count()
                                < MoreCopies.NODES);
    }
}
