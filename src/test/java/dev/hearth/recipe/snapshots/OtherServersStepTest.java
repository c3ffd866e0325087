// SPDX-License-Identifier: Apache-2.0
package dev.hearth.recipe.snapshots;

import static dev.hearth.recipe.shared.PlayedPort.port;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearth.domain.cluster.ClusterDraft;
import dev.hearth.engine.plan.StepContext;
import dev.hearth.recipe.shared.PlayedCluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class OtherServersStepTest {
    /** The slowest that docs/adr/0014 has seen, with the lease that slow disks get. */
    @Test
    void whoTakesASharedAddressLateIsWaitedFor() throws Exception {
        List<Duration> pauses = new ArrayList<>();
        StepContext context = port(StepContext.class, (name, arguments) -> pauses.add((Duration) arguments[0]));
        new OtherServersStep(
                        PlayedCluster.spec(ClusterDraft.empty().platform().recovery()), new PlayedCluster().ports())
                .act(context);
        assertTrue(pauses.getFirst().toSeconds() > 29, pauses::toString);
    }
}
