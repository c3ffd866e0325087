// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hearth.application.run.OperationType;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.ui.fx.Theme;
import dev.hearth.ui.testing.AccessibilityCheck;
import dev.hearth.ui.testing.ClippingCheck;
import dev.hearth.ui.testing.FakeDesktopIntegration;
import dev.hearth.ui.testing.Fx;
import dev.hearth.ui.testing.HeadlessToolkit;
import dev.hearth.ui.testing.KeyboardDriver;
import dev.hearth.ui.testing.Screenshots;
import dev.hearth.ui.window.ViewModelFactory;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import javafx.scene.Parent;
import javafx.scene.input.KeyCode;
import javafx.stage.Stage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * A machine of an existing cluster was replaced. The user confirms its new host key once, and the cluster is then
 * refreshed with it.
 */
@ExtendWith(HeadlessToolkit.class)
class ClusterHostKeyChangeIT {
    private static final Problem CHANGED = Problem.blocking(
            ProblemCode.SSH_HOST_KEY_CHANGED,
            Map.of(
                    "host",
                    "192.168.5.12",
                    "pinned",
                    "SHA256:R1q0Yw8dVvUe3C2kzA7hS5xTn4mJb6LpGf9oKiWuEs0",
                    "found",
                    "SHA256:nThbg6kXUpJWGl7E1IGOCspRomTxdCARLvi676afb39"));

    private final FakeMonitoredCluster fake = new FakeMonitoredCluster(3);
    private MaintenanceViewModel maintenance;

    private Stage open() {
        fake.hosts.trust("192.168.5.11", "192.168.5.12", "192.168.5.13");
        fake.hosts.changeKey("192.168.5.12");
        return Fx.get(() -> {
            ClusterViewModel cluster = fake.createViewModel(0.5);
            maintenance = new ViewModelFactory(fake.adapters()).maintenance(fake.context(), cluster);
            ClusterPage page = new ClusterPage(
                    new ViewModelFactory(fake.adapters())
                            .dashboard(
                                    fake.context(),
                                    maintenance,
                                    new ViewModelFactory(fake.adapters()).replicaSuggestions(fake.context(), cluster)),
                    () -> null,
                    new FakeDesktopIntegration(),
                    new PlanNavigation(to -> {}, (to, field) -> {}, to -> Optional.empty()));
            Stage stage = Screenshots.show(Theme.LIGHT, (Parent) page.view(), 1035, 690);
            cluster.onEnter();
            fake.completeDryRun(Map.of("node2/connect", FakeMonitoredCluster.failed("node2/connect", CHANGED)));
            fake.reportNodes("True", "False", "True");
            return stage;
        });
    }

    @Test
    void refreshesAfterNewHostKeyIsTrusted() {
        Stage stage = open();
        Screenshots.takeInBothThemes(stage, "cluster-new-key", theme -> {});
        assertEquals(
                List.of(),
                Fx.get(() -> ClippingCheck.findClipped(stage.getScene().getRoot())));
        assertEquals(
                List.of(),
                Fx.get(() -> AccessibilityCheck.findViolations(stage.getScene().getRoot())));
        int dryRunCount = fake.dryRunListeners.size();
        trust(new KeyboardDriver(stage).tabTo("cluster-new-key"));
        assertEquals(Set.of(), fake.hosts.changed());
        assertEquals(dryRunCount + 1, fake.dryRunListeners.size());
        Fx.run(stage::close);
    }

    @Test
    void refusedOperationOffersHostKeyDialog() {
        Stage stage = open();
        fake.failure = Optional.of(CHANGED);
        Fx.run(() -> maintenance.openAndConfirm(OperationType.FAILOVER_TEST, "", "", false));
        trust(new KeyboardDriver(stage).tabTo("maintenance-new-key"));
        assertEquals(Set.of(), fake.hosts.changed());
        assertEquals(
                Optional.empty(),
                Fx.get(() -> maintenance.confirmationProperty().getValue()));
        Fx.run(stage::close);
    }

    private static void trust(KeyboardDriver keyboard) {
        keyboard.press(KeyCode.SPACE)
                .tabTo("host-key-sure")
                .press(KeyCode.SPACE)
                .tabTo("host-key-trust")
                .press(KeyCode.SPACE);
    }
}
