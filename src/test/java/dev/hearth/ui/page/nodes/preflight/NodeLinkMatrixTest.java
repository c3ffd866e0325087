// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.nodes.preflight;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hearth.port.Preflight.NodeLink;
import dev.hearth.ui.page.nodes.preflight.NodeLinkMatrix.Quality;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NodeLinkMatrixTest {
    @ParameterizedTest
    @CsvSource({
        "0.4, 0, true, 6443/tcp, '', GOOD",
        "5.1, 0, true, 6443/tcp, '', FAIR",
        "12, 0, true, 6443/tcp, '', POOR",
        "0.4, 33, true, 6443/tcp, '', POOR",
        "0.4, 0, false, 6443/tcp, '', POOR",
        "0.4, 0, true, 10250/tcp, 6443/tcp, BLOCKED",
        ", 100, true, '', '', BLOCKED",
        ", , true, 6443/tcp, '', GOOD",
        ", , true, '', '', UNKNOWN",
    })
    void ratesLinkByWorstMeasurement(
            Double rtt, Integer lost, boolean mtuOk, String open, String closed, Quality quality) {
        assertEquals(
                quality,
                Quality.of(new NodeLink(
                        "a",
                        "b",
                        Optional.ofNullable(rtt),
                        Optional.ofNullable(lost),
                        Optional.of(1500),
                        mtuOk,
                        portList(open),
                        portList(closed))));
    }

    private static List<String> portList(String ports) {
        return ports.isEmpty() ? List.of() : List.of(ports);
    }
}
