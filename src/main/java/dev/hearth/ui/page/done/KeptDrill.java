// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.done;

import dev.hearth.engine.plan.StepId;
import dev.hearth.engine.run.Entry;
import dev.hearth.engine.run.Event;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What the last failover drill of a cluster measured.
 *
 * @param seconds how long the API was silent
 */
record KeptDrill(Instant at, String seconds) {
    private static final StepId FAILOVER = StepId.of("cluster/failover");
    private static final Pattern SILENT = Pattern.compile("silent ([0-9.]+) s");

    /** @param entries what was kept of all runs; empty when none of them was a drill that came to its end */
    static Optional<KeptDrill> last(List<Entry> entries) {
        return entries.reversed().stream()
                .filter(entry -> entry.event() instanceof Event.StepDone done
                        && done.step().equals(FAILOVER))
                .findFirst()
                .flatMap(entry -> {
                    Matcher silent = SILENT.matcher(((Event.StepDone) entry.event()).evidence());
                    return silent.find() ? Optional.of(new KeptDrill(entry.at(), silent.group(1))) : Optional.empty();
                });
    }
}
