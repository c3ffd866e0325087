// SPDX-License-Identifier: Apache-2.0
package dev.hearth.preflight;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hearth.domain.problem.ProblemException;
import dev.hearth.port.Preflight.Finding;
import dev.hearth.port.Preflight.Status;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the comparison of node clocks with the workstation's clock and with each other. */
class CrossNodeChecksTest {
    /**
     * The workstation's clock matters only for a new cluster, whose certificates are valid from the moment of its
     * creation. Later, a clock that is behind does no harm.
     */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "40 41 42|os.swap=0|40.0 s",
                "-420 -421 -422|os.swap=0|7 min",
                "40 40 0|os.swap=0|''",
                "20 21 22|os.swap=0|''",
                "40 41 42|old.config=home|''",
            })
    void reportsWorkstationClockWhenNoNodeAgreesWithIt(String offsets, String secondNodeLine, String found)
            throws ProblemException {
        List<String> actual = findings("time.desktop", offsets, "0 0 0", secondNodeLine).stream()
                .map(Finding::found)
                .toList();
        assertEquals(found.isEmpty() ? List.of() : List.of(found), actual);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "10 0 0|12 2 2|OK",
                "0 10 10|2 12 12|OK",
                "70 60 60|12 2 2|OK",
                "10 0 0|2 12 12|SHOULD_FIX",
                "-10 0 0|12 2 2|SHOULD_FIX",
                "420 0 0|12 2 2|BLOCKING",
            })
    void allowsForRoundTripTimeInClockSkew(String offsets, String roundTrips, Status first) throws ProblemException {
        assertEquals(
                List.of(first, Status.OK, Status.OK),
                findings("time.skew", offsets, roundTrips, "os.swap=0").stream()
                        .map(Finding::status)
                        .toList());
    }

    private static List<Finding> findings(String check, String offsets, String roundTrips, String secondNodeLine)
            throws ProblemException {
        List<SurveyedNode> nodes = new ArrayList<>();
        for (SurveyedNode node : PreflightChecksTest.surveyedNodes(secondNodeLine)) {
            nodes.add(new SurveyedNode(
                    node.spec(),
                    node.node(),
                    node.facts(),
                    new NodeClockOffset(seconds(offsets, nodes.size()), seconds(roundTrips, nodes.size()))));
        }
        return new CrossNodeChecks(nodes)
                .run().stream().filter(finding -> finding.check().equals(check)).toList();
    }

    private static Duration seconds(String values, int node) {
        return Duration.ofSeconds(Long.parseLong(values.split(" ", -1)[node]));
    }
}
