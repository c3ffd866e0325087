// SPDX-License-Identifier: Apache-2.0
package dev.hearth.app;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hearth.domain.problem.ProblemCode;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Servers that answer only after a run has begun. */
@Timeout(60)
class LateLockTest extends TwoHearths {
    @Test
    void aServerThatAnswersLaterIsLockedThen() throws Exception {
        hosts.off.add("node1");
        try (ClusterLock ann = lock("ann")) {
            ann.hold();
            ann.takeOpen();
            assertEquals(List.of(false, true, true), locked());
            hosts.off.clear();
            ann.takeOpen();
            assertEquals(List.of(true, true, true), locked());
            ann.takeOpen();
            ann.hold();
        }
        assertEquals(List.of(false, false, false), locked());
    }

    @Test
    void ofTwoThatDidNotSeeEachOtherTheOneThatFindsOutStops() throws Exception {
        try (ClusterLock ann = lock("ann");
                ClusterLock bob = lock("bob")) {
            apart(ann, bob);
            ann.takeOpen();
            assertEquals(ProblemCode.CLUSTER_BUSY, refused(ann).code());
        }
    }

    @Test
    void whoHoldsNothingAsksAgainBeforeEachChange() throws Exception {
        hosts.off.addAll(List.of("node1", "node2", "node3"));
        try (ClusterLock ann = lock("ann");
                ClusterLock bob = lock("bob")) {
            ann.hold();
            hosts.off.clear();
            bob.hold();
            assertEquals(ProblemCode.CLUSTER_BUSY, refused(ann).code());
        }
    }

    @Test
    void oneThatLetsGoAtOnceIsNoRival() throws Exception {
        try (ClusterLock ann = lock("ann");
                ClusterLock bob = lock("bob")) {
            apart(ann, bob);
            Thread.ofVirtual().start(() -> {
                LockSupport.parkNanos(Duration.ofSeconds(1).toNanos());
                bob.close();
            });
            ann.takeOpen();
            ann.hold();
            assertEquals(List.of(true, true, true), locked());
        }
    }

    /** Each of them sees the servers that the other one does not. */
    private void apart(ClusterLock ann, ClusterLock bob) throws Exception {
        hosts.off.add("node1");
        ann.hold();
        hosts.off.clear();
        hosts.off.addAll(List.of("node2", "node3"));
        bob.hold();
        hosts.off.clear();
    }
}
