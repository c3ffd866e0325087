// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.dryrun;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearth.application.run.DryRunReport;
import dev.hearth.application.run.PreparedPlan;
import dev.hearth.application.run.SatisfiedSteps;
import dev.hearth.domain.message.LocalizableMessage;
import dev.hearth.domain.message.StepObservation;
import dev.hearth.domain.problem.FieldPath;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.engine.plan.PlannedChange;
import dev.hearth.engine.plan.StepId;
import dev.hearth.engine.state.JournalEntry;
import dev.hearth.engine.state.RunEvent;
import dev.hearth.ui.testing.IdleHomelab;
import dev.hearth.ui.testing.UiSamples;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class DryRunReportTest {
    private static final StepId CERTIFICATE = StepId.of("cluster/certificate");

    private final PreparedPlan prepared = IdleHomelab.buildPlan(UiSamples.draft());

    private static List<JournalEntry> entry(RunEvent event) {
        return List.of(new JournalEntry(1, Instant.EPOCH, event));
    }

    @Test
    void listsChangesInPlanOrderRegardlessOfProbeOrder() {

        DryRunReport result = DryRunReport.of(prepared);
        for (String step : List.of(
                "cluster/kube-vip",
                "node3/config",
                "node2/join-server",
                "node2/config",
                "node2/upload-k3s",
                "desktop/kubeconfig")) {
            String target = step.substring(0, step.indexOf('/'));
            result = result.apply(entry(new RunEvent.StepWouldAct(
                    StepId.of(step),
                    LocalizableMessage.verbatim("absent"),
                    List.of(new PlannedChange(PlannedChange.Verb.WRITE, step, target)),
                    false)));
        }
        assertEquals(
                List.of("desktop", "node2", "node3", "cluster"),
                List.copyOf(result.changes().byTarget().keySet()));
        assertEquals(
                List.of("k3s", "join"),
                List.copyOf(result.changes().byTarget().get("node2").keySet()));
        assertEquals(
                List.of("node2/upload-k3s", "node2/config"),
                result.changes().byTarget().get("node2").get("k3s").stream()
                        .map(change -> change.subject().english())
                        .toList());
    }

    @Test
    void reportsInstallStartedWhenNodeHasSatisfiedInstallStep() {

        DryRunReport fresh = DryRunReport.of(prepared)
                .apply(entry(new RunEvent.StepSatisfied(StepId.of("node2/connect"), StepObservation.NONE)))
                .apply(entry(new RunEvent.StepSatisfied(StepId.of("desktop/download-k3s"), StepObservation.NONE)));
        assertFalse(fresh.satisfied().isInstallStarted(prepared.spec().nodes().get(1)));
        assertTrue(fresh.apply(entry(new RunEvent.StepSatisfied(StepId.of("node2/install"), StepObservation.NONE)))
                .satisfied()
                .isInstallStarted(prepared.spec().nodes().get(1)));
    }

    @Test
    void attachesMissingSecretProblemToInputField() {

        Problem passphrase = Problem.blocking(ProblemCode.SSH_PASSPHRASE_MISSING, Map.of("path", "~/.ssh/id_ed25519"));
        DryRunReport result = DryRunReport.of(prepared)
                .apply(entry(new RunEvent.StepFailed(StepId.of("node2/connect"), passphrase)))
                .apply(entry(new RunEvent.StepFailed(StepId.of("cluster/kube-vip"), passphrase)));
        assertEquals(
                List.of(FieldPath.of("ssh.passphrase"), FieldPath.of("git.passphrase")),
                result.failures().values().stream().map(Problem::field).toList());
    }

    @Test
    void keepsCertificateOnlyIfItHasTheApexName() {
        LocalizableMessage validity = LocalizableMessage.verbatim("until 2027-01-01");
        StepObservation certificate = StepObservation.of(validity);
        StepId apex = StepId.of("cluster/apex-request");

        assertEquals(
                Optional.of(validity),
                new SatisfiedSteps(Map.of(CERTIFICATE, certificate, apex, StepObservation.NONE)).keptCertificate());
        assertEquals(Optional.empty(), new SatisfiedSteps(Map.of(CERTIFICATE, certificate)).keptCertificate());
    }
}
