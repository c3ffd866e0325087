// SPDX-License-Identifier: Apache-2.0
package dev.hearth.provision.failover;

import dev.hearth.domain.network.Ipv4;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.engine.plan.StepContext;
import dev.hearth.port.LocalNetwork;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** Polls an API server and adds up the time during which it is unreachable, by the run's clock. */
final class ApiDowntimeMeter {
    private static final Duration TIMEOUT = Duration.ofMillis(500);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(100);
    private final LocalNetwork network;
    private final Ipv4 address;
    private final StepContext context;
    private Duration downtime = Duration.ZERO;
    private @Nullable Duration downSince;

    ApiDowntimeMeter(LocalNetwork network, Ipv4 address, StepContext context) {
        this.network = network;
        this.address = address;
        this.context = context;
    }

    /**
     * Sends one request and pauses briefly.
     *
     * @return whether the API server responded
     */
    boolean poll() throws InterruptedException {
        Duration requestedAt = context.elapsed();
        boolean responded = ping();
        Duration outageStart = downSince;
        if (!responded && outageStart == null) {
            downSince = requestedAt;
        } else if (responded && outageStart != null) {
            downtime = downtime.plus(context.elapsed().minus(outageStart));
            downSince = null;
        }
        context.sleep(POLL_INTERVAL);
        return responded;
    }

    /** Returns the total duration of the outages that have ended. */
    Duration downtime() {
        return downtime;
    }

    private boolean ping() throws InterruptedException {
        try {
            return network.pingApi(address, TIMEOUT)
                    .filter(LocalNetwork.ApiPingResult::pong)
                    .isPresent();
        } catch (ProblemException e) {
            return false;
        }
    }
}
