// SPDX-License-Identifier: Apache-2.0
package dev.hearth.adapter.storage;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hearth.domain.message.LocalizableMessage;
import dev.hearth.domain.message.StepFact;
import dev.hearth.domain.message.StepObservation;
import dev.hearth.engine.plan.PlannedChange;
import dev.hearth.engine.state.RunEvent;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

class JournalMigrationTest {
    static Stream<Arguments> releasedSentences() {
        return Stream.of(
                Arguments.of("node1/connect", "ssh pi@192.168.5.11", new StepFact.SshConnection("pi@192.168.5.11")),
                Arguments.of(
                        "node2/join-server",
                        "Ready=True EtcdIsVoter=True",
                        new StepFact.NodeConditions(Map.of("Ready", "True", "EtcdIsVoter", "True"))),
                Arguments.of(
                        "desktop/download-k3s",
                        "amd64 sha256 3a94991907aa published, 71.0 MB; arm64 sha256 0a94991907aa pinned, 65.0 MB",
                        new StepFact.CachedBinaries(List.of("amd64", "arm64"))),
                Arguments.of(
                        "cluster/failover",
                        "node1 -> node2, API silent 0.9 s",
                        new StepFact.Failover("node1", "node2", "0.9")),
                Arguments.of(
                        "desktop/repository",
                        "42 files in main at 07d87c3d, with another image than planned: a.yaml (x:2)",
                        new StepFact.ImageDrift("a.yaml (x:2)")),
                Arguments.of(
                        "node3/uninstall",
                        "node3 not reachable, k3s still on its disk",
                        new StepFact.K3sLeftInstalled("node3")));
    }

    @ParameterizedTest
    @MethodSource("releasedSentences")
    void parsesFactFromOldEvidenceTextAndKeepsText(String step, String sentence, StepFact fact) {
        assertEquals(StepObservation.of(LocalizableMessage.verbatim(sentence), fact), readEvidence(step, sentence, ""));
    }

    @Test
    void addsNoFactForUnrecognizedEvidenceText() {
        assertEquals(
                List.of(),
                readEvidence("desktop/repository", "42 files in main at 07d87c3d", "")
                        .facts());
    }

    @Test
    void doesNotParseLinesThatHaveFacts() {
        assertEquals(
                List.of(),
                readEvidence("node1/connect", "ssh pi@192.168.5.11", ",\"facts\":[]")
                        .facts());
    }

    @Test
    void marksOldDaemonSetChangeAsAffectingAllNodes() {
        RunEvent.StepUnknown event = (RunEvent.StepUnknown) read("""
                "event":"step-unknown","step":"a","after":"b","changes":[\
                {"verb":"change","subject":"DaemonSet a/b","place":"cluster"},\
                {"verb":"create","subject":"DaemonSet a/b","place":"cluster"}]""");

        assertEquals(
                List.of(true, false),
                event.changes().stream().map(PlannedChange::affectsAllNodes).toList());
    }

    private static StepObservation readEvidence(String step, String sentence, String extraFields) {
        String fields = "\"event\":\"step-satisfied\",\"step\":\"%s\",\"evidence\":\"%s\"%s"
                .formatted(step, sentence, extraFields);
        return ((RunEvent.StepSatisfied) read(fields)).evidence();
    }

    private static RunEvent read(String fields) {
        return new EventJson()
                .parseEntry("{\"seq\":1,\"at\":\"2026-11-22T10:00:00Z\"," + fields + "}")
                .orElseThrow()
                .event();
    }
}
