// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearth.domain.cluster.ClusterHealth;
import dev.hearth.domain.cluster.LastHealthCheck;
import dev.hearth.domain.cluster.Quorum;
import dev.hearth.domain.component.ComponentHealth;
import dev.hearth.domain.component.ComponentId;
import dev.hearth.domain.component.ComponentInfo;
import dev.hearth.domain.message.LocalizableMessage;
import dev.hearth.domain.message.StepObservation;
import dev.hearth.domain.problem.FieldPath;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.engine.plan.StepId;
import dev.hearth.engine.state.RunEvent;
import dev.hearth.engine.state.StepStatus;
import dev.hearth.ui.componentgraph.ComponentState;
import dev.hearth.ui.wizard.PageId;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ClusterViewModelTest {
    private final FakeMonitoredCluster fake = new FakeMonitoredCluster(3);
    private final ClusterViewModel model = fake.createViewModel(0.5);

    private StepStatus status(String id) {
        return model.statusProperty()
                .getValue()
                .orElseThrow()
                .step(fake.ordinal(id))
                .status();
    }

    private List<ProblemCode> problems() {
        return model.problems().getValue().stream().map(Problem::code).toList();
    }

    @Test
    void refreshesOnEntryAndPeriodically() {
        model.onEnter();
        assertTrue(model.refreshingProperty().getValue());
        fake.completeDryRun(Map.of());
        assertFalse(model.refreshingProperty().getValue());
        assertEquals(StepStatus.SATISFIED, status("cluster/vip"));
        assertEquals(fake.now, model.refreshedAtProperty().getValue().orElseThrow());
        assertEquals(Duration.ofSeconds(30), fake.delays.getLast());
        fake.advanceTime(Duration.ofSeconds(30));
        assertEquals(2, fake.dryRunListeners.size());
        assertEquals(1, fake.planCount, "the next refresh reuses the plan");
        fake.completeDryRun(Map.of());
        fake.setNewestKubeVip("v99.0.0");
        model.invalidatePlan();
        model.refresh();
        assertEquals(2, fake.planCount, "the plan is regenerated after an upgrade");
        assertEquals(
                "v99.0.0",
                model.statusProperty()
                        .getValue()
                        .orElseThrow()
                        .prepared()
                        .newest()
                        .kubeVip()
                        .version());
    }

    @Test
    void addsJitterToRefreshInterval() {
        for (double random : new double[] {0, 1}) {
            FakeMonitoredCluster other = new FakeMonitoredCluster(1);
            ClusterViewModel page = other.createViewModel(random);
            page.onEnter();
            other.completeDryRun(Map.of());
            assertEquals(Duration.ofSeconds(random == 0 ? 24 : 36), other.delays.getLast());
        }
    }

    @Test
    void keepsStepResultUntilProbedAgain() {
        model.onEnter();
        fake.completeDryRun(Map.of());
        fake.advanceTime(Duration.ofSeconds(30));
        fake.emit(new RunEvent.RunStarted(fake.prepared.plan().fingerprint(), RunEvent.Mode.DRY_RUN, fake.stepIds()));
        fake.emit(new RunEvent.StepProbing(StepId.of("cluster/vip")));
        assertEquals(StepStatus.SATISFIED, status("cluster/vip"));
        fake.emit(FakeMonitoredCluster.drifted("node2/config", "node2"));
        assertEquals(StepStatus.NEEDED, status("node2/config"));
    }

    @Test
    void stopsMonitoringWhileHidden() {
        model.onEnter();
        assertEquals(1, fake.watchers.size());
        model.setHidden(true);
        assertEquals(List.of(RunEvent.CancelMode.NOW), fake.cancels);
        assertEquals(List.of(), fake.watchers);
        model.setHidden(false);
        assertEquals(2, fake.dryRunListeners.size());
        fake.completeDryRun(Map.of());
        model.onLeave();
        assertEquals(List.of(), fake.scheduled);
        assertEquals(List.of(), fake.watchers);
        model.setHidden(true);
        model.setHidden(false);
        assertEquals(2, fake.dryRunListeners.size(), "no refresh starts while another page is shown");
    }

    @Test
    void reflectsNodeFailureAndRecoveryImmediately() {
        model.onEnter();
        fake.completeDryRun(Map.of());
        fake.reportNodes("True", "True", "True");
        assertEquals(1, fake.dryRunListeners.size());
        fake.reportNodes("True", "Unknown", "True");
        assertEquals(StepStatus.FAILED, status("node2/join-server"));
        assertEquals(StepStatus.SATISFIED, status("node3/join-server"));
        assertEquals(List.of(ProblemCode.NODE_AWAY), problems());
        assertEquals(
                2,
                model.healthProperty().getValue().orElseThrow().healthyMembers(),
                "the live node state overrides the earlier health check");
        assertEquals(
                Set.of("node2"), model.healthProperty().getValue().orElseThrow().notReadyNodes());
        assertEquals(
                fake.ordinal("node2/join-server"),
                model.selectedProperty().get(),
                "the failed step is selected if the user has selected none");
        assertEquals(2, fake.dryRunListeners.size(), "the node failure triggers a refresh");
        assertTrue(model.refreshingProperty().getValue(), "the refresh is shown immediately");
        fake.completeDryRun(Map.of());
        assertEquals(
                StepStatus.FAILED,
                status("node2/join-server"),
                "the live node state overrides a dry run that probed earlier");
        fake.reportNodes("True", "True", "True");
        assertEquals(StepStatus.SATISFIED, status("node2/join-server"));
        assertEquals(List.of(), problems());
        assertEquals(-1, model.selectedProperty().get());
        assertEquals(3, model.healthProperty().getValue().orElseThrow().healthyMembers());
        assertEquals(3, fake.dryRunListeners.size());
    }

    @Test
    void savesHealthForClusterListRegardlessOfDrift() {
        model.onEnter();
        assertEquals(List.of(new LastHealthCheck(fake.now, ClusterHealth.Level.HEALTHY, 3, 3)), fake.savedHealthChecks);
        fake.reportNodes("True", "True", "True");
        fake.completeDryRun(Map.of("node2/config", FakeMonitoredCluster.drifted("node2/config", "node2")));
        assertEquals(
                ClusterHealth.Level.HEALTHY, fake.savedHealthChecks.getLast().level());
        fake.advanceTime(Duration.ofSeconds(1));
        fake.reportNodes("True", "Unknown", "True");
        assertEquals(
                new LastHealthCheck(fake.now, ClusterHealth.Level.DEGRADED, 2, 3), fake.savedHealthChecks.getLast());
    }

    private ComponentState cardState(ComponentId id) {
        return model.components().cardsProperty().getValue().stream()
                .filter(card -> card.id().equals(id))
                .findFirst()
                .orElseThrow()
                .state();
    }

    private void reportKubeVip(Problem... found) {
        fake.components = List.of(
                new ComponentInfo(ComponentId.K3S, "", List.of(), List.of()),
                new ComponentInfo(ComponentId.KUBE_VIP, "", List.of(), List.of()));
        fake.health = new ClusterHealth(
                true,
                new Quorum(3),
                3,
                Set.of(),
                true,
                Map.of(),
                Map.of(),
                List.of(
                        ComponentHealth.of(ComponentId.K3S, "", LocalizableMessage.EMPTY, List.of()),
                        ComponentHealth.of(ComponentId.KUBE_VIP, "", LocalizableMessage.EMPTY, List.of(found))));
    }

    @Test
    void showsHealthEvenIfNoPlanCanBeCreated() {
        fake.failure = Optional.of(Problem.blocking(ProblemCode.MIRROR_UNREACHABLE, Map.of("mirror", "http://mirror")));
        reportKubeVip();
        model.onEnter();
        assertEquals(ComponentState.HEALTHY, cardState(ComponentId.KUBE_VIP));
    }

    @Test
    void pollsHealthWhileDryRunIsStillRunning() {
        reportKubeVip();
        model.onEnter();
        reportKubeVip(Problem.blocking(ProblemCode.API_UNREACHABLE, Map.of("address", "192.168.5.200")));
        fake.advanceTime(HealthMonitor.INTERVAL);
        assertTrue(model.refreshingProperty().getValue());
        assertEquals(ComponentState.DOWN, cardState(ComponentId.KUBE_VIP));
        assertEquals(ComponentState.HEALTHY, cardState(ComponentId.K3S));
        assertEquals(
                ComponentId.KUBE_VIP, model.components().selectedIdProperty().getValue());
        assertEquals(fake.now, model.healthCheckedAtProperty().getValue().orElseThrow());
    }

    @Test
    void showsUnknownAndKeepsPollingWhenHealthCheckFails() {
        reportKubeVip();
        model.onEnter();
        fake.healthFailure =
                Optional.of(Problem.blocking(ProblemCode.KUBECONFIG_UNREADABLE, Map.of("file", "kubeconfig")));
        fake.advanceTime(HealthMonitor.INTERVAL);
        assertEquals(ComponentState.UNKNOWN, cardState(ComponentId.K3S));
        assertEquals(List.of(ProblemCode.KUBECONFIG_UNREADABLE), problems());
        fake.healthFailure = Optional.empty();
        fake.advanceTime(HealthMonitor.INTERVAL);
        assertEquals(ComponentState.HEALTHY, cardState(ComponentId.K3S));
    }

    @Test
    void healthPollsDoNotRetryRejectedPassword() {
        model.onEnter();
        fake.completeDryRun(Map.of());
        model.refreshManually();
        fake.completeDryRun(Map.of());
        fake.advanceTime(HealthMonitor.INTERVAL);
        assertEquals(List.of(false, true, false), fake.hosts.attendedCalls);

        model.setDialogOpen(true);
        int checks = fake.healthCheckCount;
        fake.advanceTime(HealthMonitor.INTERVAL);
        assertEquals(checks, fake.healthCheckCount);
        model.setDialogOpen(false);
        fake.advanceTime(HealthMonitor.INTERVAL);
        assertEquals(checks + 1, fake.healthCheckCount);
    }

    @Test
    void reportsUnreachableApiServerAtVipStep() {
        model.onEnter();
        fake.completeDryRun(Map.of());
        fake.reportNodes("True", "True", "True");
        fake.reportApiError(Problem.blocking(ProblemCode.API_UNREACHABLE, Map.of("address", "192.168.5.200")));
        assertEquals(StepStatus.FAILED, status("cluster/vip"));
        assertEquals(List.of(ProblemCode.API_UNREACHABLE), problems());
        assertEquals(StepStatus.SATISFIED, status("node2/join-server"));
    }

    @Test
    void showsSkippedStepAsWaitingOnceItsDependencySucceeds() {
        model.onEnter();
        Problem missing =
                Problem.blocking(ProblemCode.SSH_PASSWORD_MISSING, Map.of("host", "192.168.5.11", "user", "hearth"));
        fake.completeDryRun(Map.of(
                "node1/connect",
                FakeMonitoredCluster.failed("node1/connect", missing),
                "node1/config",
                FakeMonitoredCluster.skipped("node1/config", "node1/connect")));
        fake.advanceTime(Duration.ofSeconds(30));
        fake.emit(new RunEvent.RunStarted(fake.prepared.plan().fingerprint(), RunEvent.Mode.DRY_RUN, fake.stepIds()));
        fake.emit(new RunEvent.StepProbing(StepId.of("node1/connect")));
        fake.emit(new RunEvent.StepSatisfied(
                StepId.of("node1/connect"), StepObservation.of(LocalizableMessage.verbatim("ssh"))));
        assertEquals(StepStatus.WAITING, status("node1/config"));
        assertTrue(model.statusProperty().getValue().orElseThrow().isInSync());
    }

    /** A workstation without a kubeconfig fetches it from a server, for which no credentials have been entered yet. */
    @Test
    void doesNotReportApiServerUnreachableWhenPasswordIsMissing() {
        model.onEnter();
        fake.completeDryRun(Map.of());
        fake.reportApiError(Problem.blocking(ProblemCode.SUDO_PASSWORD_MISSING, Map.of("host", "192.168.5.11")));
        assertEquals(List.of(), problems());
        assertEquals(StepStatus.SATISFIED, status("cluster/vip"));
        assertTrue(model.statusProperty().getValue().orElseThrow().isInSync());
    }

    @Test
    void promptsForMissingSecretWithoutFailingSteps() {
        model.onEnter();
        Problem missing =
                Problem.blocking(ProblemCode.SSH_PASSWORD_MISSING, Map.of("host", "192.168.5.11", "user", "hearth"));
        fake.completeDryRun(Map.of(
                "node1/connect",
                FakeMonitoredCluster.failed("node1/connect", missing),
                "node1/config",
                FakeMonitoredCluster.skipped("node1/config", "node1/connect"),
                "cluster/vip",
                FakeMonitoredCluster.skipped("cluster/vip", "node1/connect"),
                "node1/ready",
                FakeMonitoredCluster.skipped("node1/ready", "node1/connect"),
                "node2/install",
                new RunEvent.StepUnknown(StepId.of("node2/install"), "token", List.of())));
        assertEquals(List.of(), problems());
        assertEquals(
                List.of(new MissingSecretsPrompt(PageId.NODES, FieldPath.of("ssh.password"), List.of("node1"))),
                model.secretPromptsProperty().getValue());
        assertEquals(
                List.of(StepStatus.WAITING, StepStatus.WAITING, StepStatus.WAITING),
                List.of(status("node1/connect"), status("node1/config"), status("node2/install")));
        fake.reportNodes("True", "True", "True");
        model.select(fake.ordinal("node1/connect"));
        assertEquals("Unknown", model.labels().status(status("node1/connect")));
        assertEquals(
                "not-checked",
                model.detailProperty()
                        .getValue()
                        .orElseThrow()
                        .facts()
                        .getFirst()
                        .kind());
        assertEquals(
                List.of(StepStatus.SATISFIED, StepStatus.SATISFIED),
                List.of(status("cluster/vip"), status("node1/ready")),
                "the API server alone confirms these steps");
        assertTrue(model.statusProperty().getValue().orElseThrow().isInSync());
    }

    /** Retrying a wrong password every 30 seconds would lock the account (pam_faillock). */
    @Test
    void retriesWrongPasswordOnlyOnManualRefresh() {
        model.onEnter();
        Problem wrong =
                Problem.blocking(ProblemCode.SUDO_PASSWORD_WRONG, Map.of("host", "192.168.5.12", "user", "hearth"));
        Problem authFailed = Problem.blocking(
                ProblemCode.SSH_AUTH_FAILED,
                Map.of("host", "192.168.5.13", "user", "hearth", "tried", "publickey", "offered", "publickey"));
        fake.completeDryRun(Map.of(
                "node2/facts",
                FakeMonitoredCluster.failed("node2/facts", wrong),
                "node3/connect",
                FakeMonitoredCluster.failed("node3/connect", authFailed)));
        assertEquals(List.of(ProblemCode.SUDO_PASSWORD_WRONG, ProblemCode.SSH_AUTH_FAILED), problems());
        assertEquals(
                List.of(new MissingSecretsPrompt(PageId.NODES, FieldPath.of("ssh.sudo-password"), List.of("node2"))),
                model.secretPromptsProperty().getValue());
        fake.advanceTime(Duration.ofSeconds(30));
        assertEquals(List.of(false, false), fake.hosts.attendedCalls);
        model.refreshManually();
        assertEquals(
                3,
                fake.dryRunListeners.size(),
                "a manual refresh replaces the automatic one, which retried no password");
        model.onLeave();
        assertEquals(List.of(false, false, true, true), fake.hosts.attendedCalls);
    }

    /** If no node could be probed, cluster detection finds no cluster. That is not a real failure. */
    @Test
    void ignoresClusterNotFoundWhileNoNodeCanBeProbed() {
        model.onEnter();
        Problem missing = Problem.blocking(ProblemCode.SUDO_PASSWORD_MISSING, Map.of("host", "192.168.5.11"));
        Map<String, RunEvent> results = new java.util.HashMap<>(Map.of(
                "desktop/download-k3s",
                FakeMonitoredCluster.failed(
                        "desktop/download-k3s",
                        Problem.blocking(ProblemCode.CLUSTER_NOT_FOUND, Map.of("node", "node1")))));
        List.of("node1", "node2", "node3")
                .forEach(node -> results.put(node + "/facts", FakeMonitoredCluster.failed(node + "/facts", missing)));
        results.put("node1/upload-k3s", FakeMonitoredCluster.skipped("node1/upload-k3s", "desktop/download-k3s"));
        fake.completeDryRun(results);
        assertEquals(List.of(), problems());
        assertEquals(
                List.of(StepStatus.WAITING, StepStatus.WAITING),
                List.of(status("desktop/download-k3s"), status("node1/upload-k3s")));
        assertTrue(model.statusProperty().getValue().orElseThrow().isInSync());

        fake.advanceTime(Duration.ofSeconds(30));
        results.remove("node2/facts");
        fake.completeDryRun(results);
        assertEquals(List.of(ProblemCode.CLUSTER_NOT_FOUND), problems());
    }

    @Test
    void listsPendingChangesWhenClusterHasDrifted() {
        model.onEnter();
        fake.completeDryRun(Map.of("node2/config", FakeMonitoredCluster.drifted("node2/config", "node2")));
        assertEquals(1, model.dryRunProperty().getValue().count());
        assertFalse(model.statusProperty().getValue().orElseThrow().isInSync());
        fake.advanceTime(Duration.ofSeconds(30));
        assertEquals(
                1,
                model.dryRunProperty().getValue().count(),
                "the drift stays listed until the next refresh has finished");
        fake.completeDryRun(Map.of());
        assertEquals(0, model.dryRunProperty().getValue().count());
    }

    @Test
    void reportsPlanningFailureAndRetries() {
        fake.failure = java.util.Optional.of(
                Problem.blocking(ProblemCode.MIRROR_UNREACHABLE, Map.of("mirror", "http://mirror")));
        model.onEnter();
        assertEquals(List.of(ProblemCode.MIRROR_UNREACHABLE), problems());
        fake.failure = java.util.Optional.empty();
        fake.advanceTime(Duration.ofSeconds(30));
        fake.completeDryRun(Map.of());
        assertEquals(List.of(), problems());
    }

    @Test
    void checksAgainIfNodeFailsDuringHealthCheck() {
        model.onEnter();
        fake.reportNodes("True", "True", "True");
        fake.duringNextHealthCheck = () -> {
            fake.health = new ClusterHealth(true, new Quorum(3), 2, Set.of("node3"), false, Map.of());
            fake.reportNodes("True", "True", "Unknown");
        };
        fake.completeDryRun(Map.of());
        assertEquals(3, fake.healthCheckCount);
        assertFalse(model.healthProperty().getValue().orElseThrow().ingressReachable());
    }
}
