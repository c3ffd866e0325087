// SPDX-License-Identifier: Apache-2.0
package dev.hearth.application;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hearth.bootstrap.ForwardingAdapters;
import dev.hearth.bootstrap.PracticeAdapters;
import dev.hearth.domain.cluster.ClusterDraftValidator;
import dev.hearth.domain.cluster.ClusterSpec;
import dev.hearth.domain.network.Ipv4;
import dev.hearth.port.LocalNetwork;
import dev.hearth.simulator.clock.FastForwardClock;
import dev.hearth.simulator.fixture.ForwardingLocalNetwork;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ClusterScopedAdaptersTest {
    private final List<Long> seconds = new ArrayList<>();

    @Test
    void scalesEveryNetworkProbeWithThePlan() throws Exception {
        try (PracticeAdapters practice = PracticeAdapters.create(new FastForwardClock())) {
            ClusterSpec spec = ClusterDraftValidator.validate(
                            practice.initialDraft().withText("advanced.timeout-scale", "3"))
                    .spec();
            Ipv4 vip = spec.addresses().vip();
            LocalNetwork network = new ClusterScopedAdapters(new ForwardingAdapters(practice) {
                        @Override
                        public LocalNetwork network() {
                            return recordingTimeouts(super.network());
                        }
                    })
                    .forSteps(spec)
                    .network();

            network.probeTcp(vip, 443, Duration.ofSeconds(1));
            network.pingApi(vip, Duration.ofSeconds(2));
            network.httpGet(new LocalNetwork.HttpTarget(vip, "example.com", true, "/"), Duration.ofSeconds(5));

            assertEquals(List.of(3L, 6L, 15L), seconds);
        }
    }

    private LocalNetwork recordingTimeouts(LocalNetwork network) {
        return new ForwardingLocalNetwork(network) {
            @Override
            public TcpProbeResult probeTcp(Ipv4 address, int port, Duration timeout) {
                seconds.add(timeout.toSeconds());
                return new TcpProbeResult(TcpProbeResult.State.NO_RESPONSE, null);
            }

            @Override
            public Optional<ApiPingResult> pingApi(Ipv4 address, Duration timeout) {
                seconds.add(timeout.toSeconds());
                return Optional.empty();
            }

            @Override
            public Optional<HttpResult> httpGet(HttpTarget target, Duration timeout) {
                seconds.add(timeout.toSeconds());
                return Optional.empty();
            }
        };
    }
}
