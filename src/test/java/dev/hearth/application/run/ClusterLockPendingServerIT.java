// SPDX-License-Identifier: Apache-2.0
package dev.hearth.application.run;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hearth.domain.problem.ProblemCode;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests locking servers that become reachable only after a run has started. */
@Timeout(60)
class ClusterLockPendingServerIT extends AbstractClusterLockTest {
    @Test
    void locksServerOnceItIsReachable() throws Exception {
        hosts.offline.add("node1");
        try (ClusterLock ann = newLock("ann")) {
            ann.acquire();
            ann.lockPendingServers();
            assertEquals(List.of(false, true, true), lockStates());
            hosts.offline.clear();
            ann.lockPendingServers();
            assertEquals(List.of(true, true, true), lockStates());
            ann.lockPendingServers();
            ann.acquire();
        }
        assertEquals(List.of(false, false, false), lockStates());
    }

    @Test
    void stopsRunThatDiscoversCompetitorAfterPartition() throws Exception {
        try (ClusterLock ann = newLock("ann");
                ClusterLock bob = newLock("bob")) {
            acquireInPartition(ann, bob);
            ann.lockPendingServers();
            assertEquals(ProblemCode.CLUSTER_BUSY, assertRefused(ann).code());
        }
    }

    @Test
    void retriesLockingBeforeEachChangeWhileNoServerIsLocked() throws Exception {
        hosts.offline.addAll(List.of("node1", "node2", "node3"));
        try (ClusterLock ann = newLock("ann");
                ClusterLock bob = newLock("bob")) {
            ann.acquire();
            hosts.offline.clear();
            bob.acquire();
            assertEquals(ProblemCode.CLUSTER_BUSY, assertRefused(ann).code());
        }
    }

    @Test
    @SuppressWarnings("try") // The lock is released early on purpose.
    void continuesWhenCompetitorReleasesPromptly() throws Exception {
        try (ClusterLock ann = newLock("ann");
                ClusterLock bob = newLock("bob")) {
            acquireInPartition(ann, bob);
            Thread.ofVirtual().start(() -> {
                LockSupport.parkNanos(Duration.ofSeconds(1).toNanos());
                bob.close();
            });
            ann.lockPendingServers();
            ann.acquire();
            assertEquals(List.of(true, true, true), lockStates());
        }
    }

    /** Each run reaches only the servers that the other cannot. */
    private void acquireInPartition(ClusterLock ann, ClusterLock bob) throws Exception {
        hosts.offline.add("node1");
        ann.acquire();
        hosts.offline.clear();
        hosts.offline.addAll(List.of("node2", "node3"));
        bob.acquire();
        hosts.offline.clear();
    }
}
