// SPDX-License-Identifier: Apache-2.0
package dev.hearth.diagnosis;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hearth.domain.problem.ProblemException;
import dev.hearth.port.Preflight.Finding;
import dev.hearth.port.Preflight.Status;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What shows when clocks are compared with the desktop's, and with one another. */
class FleetChecksTest {
    /** Certificates are valid from the second in which a cluster begins: later, a clock that is slow does no harm. */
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
    void theDesktopsClockIsOffWhereNoNodeHasItsTime(String ahead, String second, String found) throws ProblemException {
        List<String> off = findings("time.desktop", ahead, "0 0 0", second).stream()
                .map(Finding::found)
                .toList();
        assertEquals(found.isEmpty() ? List.of() : List.of(found), off);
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
    void aNodeThatIsSlowToAnswerHasNoWrongClockForThat(String ahead, String took, Status first)
            throws ProblemException {
        assertEquals(
                List.of(first, Status.OK, Status.OK),
                findings("time.skew", ahead, took, "os.swap=0").stream()
                        .map(Finding::status)
                        .toList());
    }

    private static List<Finding> findings(String check, String ahead, String took, String second)
            throws ProblemException {
        List<Subject> nodes = new ArrayList<>();
        for (Subject node : PreflightChecksTest.subjects(second)) {
            nodes.add(new Subject(
                    node.spec(),
                    node.node(),
                    node.facts(),
                    new ClockReading(seconds(ahead, nodes.size()), seconds(took, nodes.size()))));
        }
        return new FleetChecks(nodes)
                .all().stream().filter(finding -> finding.check().equals(check)).toList();
    }

    private static Duration seconds(String ofEach, int node) {
        return Duration.ofSeconds(Long.parseLong(ofEach.split(" ")[node]));
    }
}
