// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.testing;

import dev.hearth.application.run.PreparedPlan;
import dev.hearth.bootstrap.PracticeAdapters;
import dev.hearth.domain.cluster.ClusterDraft;
import dev.hearth.domain.cluster.ClusterDraftValidator;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.simulator.SimulatedHomelab;
import dev.hearth.simulator.SimulatorFixtures;
import dev.hearth.simulator.clock.FastForwardClock;
import dev.hearth.simulator.fixture.ManualClock;
import java.nio.file.Path;
import java.util.Objects;
import java.util.UUID;

/** A simulated homelab on which nothing is ever built. It supplies the ports that a test does not replace. */
public final class IdleHomelab {
    public static final PracticeAdapters ADAPTERS = PracticeAdapters.create();

    static {
        Runtime.getRuntime().addShutdownHook(Thread.ofPlatform().unstarted(ADAPTERS::close));
    }

    private IdleHomelab() {}

    /** Creates a separate homelab for one test. Its clock stands still, so simulated latency takes no time. */
    static SimulatedHomelab create(int nodeCount) {
        return new SimulatedHomelab(new ManualClock(), newFolder(), SimulatorFixtures.RELEASES, nodeCount);
    }

    /** Creates a separate homelab with four empty nodes, on which time passes while steps wait. */
    static SimulatedHomelab createForRuns() {
        return new SimulatedHomelab(new FastForwardClock(), newFolder(), SimulatorFixtures.RELEASES);
    }

    /** Returns the build plan of a draft, for tests that read a plan without running it. */
    public static PreparedPlan buildPlan(ClusterDraft draft) {
        try {
            return ADAPTERS.useCases()
                    .buildCluster()
                    .plan(Objects.requireNonNull(
                            ClusterDraftValidator.validate(draft).spec()));
        } catch (ProblemException | InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    /** Returns a unique path that is created only when it is used, and removed when the JVM exits. */
    static Path newFolder() {
        try {
            return ADAPTERS.clusters().folder("tests").resolve(UUID.randomUUID().toString());
        } catch (ProblemException e) {
            throw new AssertionError(e);
        }
    }
}
