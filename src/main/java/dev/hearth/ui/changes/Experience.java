// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.changes;

import dev.hearth.domain.problem.ProblemException;
import dev.hearth.engine.run.Entry;
import dev.hearth.engine.run.PastRuns;
import dev.hearth.port.ClusterStore;
import dev.hearth.ui.Workbench;
import dev.hearth.ui.Workbench.Prepared;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** How long steps took before: in this cluster, else in others of this desktop. */
public final class Experience {
    private static final Logger LOG = LoggerFactory.getLogger(Experience.class);
    /** The newest few: machines and lines change. */
    private static final int OTHERS = 3;

    private Experience() {}

    /** The same plan, made with it; reads journals. A history that cannot be read keeps nobody from a new run. */
    public static Prepared in(Workbench bench, Prepared prepared) {
        try {
            PastRuns own = PastRuns.of(bench.past(prepared.spec().name()));
            PastRuns past = own.isEmpty() ? others(bench, prepared.spec().name()) : own;
            return prepared.with(prepared.plan().learned(past::before));
        } catch (ProblemException e) {
            LOG.info("nothing is known of earlier runs: {}", e.getMessage());
            return prepared;
        }
    }

    private static PastRuns others(Workbench bench, String own) throws ProblemException {
        List<Entry> entries = new ArrayList<>();
        for (ClusterStore.Saved saved : bench.clusters().list().stream()
                .filter(some -> some.builtAt().isPresent() && !some.name().equals(own))
                .limit(OTHERS)
                .toList()) {
            entries.addAll(bench.past(saved.name()));
        }
        return PastRuns.of(entries);
    }
}
