// SPDX-License-Identifier: Apache-2.0
package dev.hearth.provision.snapshot;

import static dev.hearth.provision.context.FakePorts.port;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearth.domain.cluster.ClusterDraft;
import dev.hearth.engine.plan.StepContext;
import dev.hearth.provision.context.FakeCluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class CheckUnplannedServersStepTest {
    /** 29 s is the slowest failover measured, with the lease that slow disks get. */
    @Test
    void waitsLongEnoughForSlowVipFailover() throws Exception {
        List<Duration> pauses = new ArrayList<>();
        StepContext context = port(StepContext.class, (name, arguments) -> pauses.add((Duration) arguments[0]));
        new CheckUnplannedServersStep(
                        FakeCluster.spec(ClusterDraft.empty().platform().recovery()), new FakeCluster().ports())
                .apply(context);
        assertTrue(pauses.getFirst().toSeconds() > 29, pauses::toString);
    }
}
