// SPDX-License-Identifier: Apache-2.0
package dev.hearth.application;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.hearth.bootstrap.PracticeAdapters;
import dev.hearth.domain.cluster.AcceptedRemovalRisks;
import dev.hearth.domain.cluster.ClusterSpec;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.simulator.fixture.ClusterSpecs;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

/** A use case enforces its preconditions itself, even if its caller did not ask for them. */
class UseCasePreconditionsTest {
    private final PracticeAdapters adapters = PracticeAdapters.create();
    private final ClusterSpec singleServer = ClusterSpecs.validate(ClusterSpecs.draft(1, 0, ClusterSpecs.VIP));

    @AfterEach
    void tearDown() {
        adapters.close();
    }

    @Test
    void refusesFailoverTestWithSingleServer() {
        TestFailover failover = adapters.useCases().testFailover();
        assertRefused(failover.findBlocker(singleServer), () -> failover.plan(singleServer));
    }

    @Test
    void refusesToRemoveLastServer() {
        RemoveNode removal = adapters.useCases().removeNode();
        assertRefused(
                removal.findBlocker(singleServer, singleServer.firstServer().name()),
                () -> removal.plan(
                        singleServer,
                        singleServer.firstServer(),
                        new AcceptedRemovalRisks(true, true),
                        Optional.empty()));
    }

    private static void assertRefused(Optional<Problem> blocker, Executable planning) {
        assertEquals(
                blocker.orElseThrow(),
                assertThrows(ProblemException.class, planning).problem());
    }
}
