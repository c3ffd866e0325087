// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.summary;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearth.application.Adapters;
import dev.hearth.bootstrap.ForwardingAdapters;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.domain.secret.Secret;
import dev.hearth.i18n.Texts;
import dev.hearth.port.KubeconfigStore;
import dev.hearth.ui.fx.Theme;
import dev.hearth.ui.fx.UiThread;
import dev.hearth.ui.testing.FakeDesktopIntegration;
import dev.hearth.ui.testing.Fx;
import dev.hearth.ui.testing.HeadlessToolkit;
import dev.hearth.ui.testing.Screenshots;
import dev.hearth.ui.testing.SimulatedCluster;
import dev.hearth.ui.window.ViewModelFactory;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import javafx.geometry.Bounds;
import javafx.scene.Node;
import javafx.scene.Parent;
import javafx.scene.control.Button;
import javafx.scene.control.Labeled;
import javafx.scene.control.TableView;
import javafx.stage.Stage;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(HeadlessToolkit.class)
class SummaryPageIT {
    private static final Texts TEXTS = Texts.forLocale(Locale.ENGLISH);

    private SimulatedCluster cluster;
    private SummaryViewModel model;
    private Stage stage;

    private void open(Adapters adapters) {
        Fx.run(() -> {
            model = new ViewModelFactory(adapters).summary(cluster.draft, TEXTS, Runnable::run, UiThread.executor());
            stage = Screenshots.show(
                    Theme.LIGHT, (Parent) new SummaryPage(model, new FakeDesktopIntegration()).view(), 1035, 690);
            model.onEnter();
        });
    }

    private void closePage() {
        Fx.run(() -> {
            model.onLeave();
            stage.close();
        });
    }

    @AfterEach
    void close() {
        closePage();
        cluster.close();
    }

    private Node find(String id) {
        Fx.await(id + " is shown", () -> stage.getScene().lookup("#" + id) != null);
        Screenshots.settle(stage);
        return Fx.get(() -> stage.getScene().lookup("#" + id));
    }

    private String text(String id) {
        return Fx.get(((Labeled) find(id))::getText);
    }

    private Bounds bounds(String id) {
        Node node = find(id);
        return Fx.get(() -> node.localToScene(node.getLayoutBounds()));
    }

    private void click(String id) {
        Fx.run(((Button) find(id))::fire);
    }

    @Test
    void showsAgeOfVerificationAndOfLastFailoverTest() throws Exception {
        cluster = SimulatedCluster.built(3);
        open(cluster.adapters);
        assertEquals(TEXTS.get("done.failure.untested"), text("done-failover-test"));
        closePage();

        cluster.run(cluster.adapters.useCases().testFailover().plan(cluster.spec()));
        Instant later = cluster.draft
                .lastRunProperty()
                .get()
                .orElseThrow()
                .endedAt()
                .orElseThrow()
                .plus(Duration.ofDays(300));
        open(new ForwardingAdapters(cluster.adapters) {
            @Override
            public InstantSource clock() {
                return InstantSource.fixed(later);
            }
        });
        assertEquals(TEXTS.get("age.days", Map.of("count", "300")), text("done-verification-api-at"));
        String result = text("done-failover-test");
        assertTrue(result.matches("(?s).*failover test \\(\\d+ days ago\\):.*API server: [\\d.]+ s.*"), result);
    }

    @Test
    void showsReasonForFailedKubeconfigMergeAndAllowsRetry() throws Exception {
        cluster = SimulatedCluster.built(1);
        open(new ForwardingAdapters(cluster.adapters) {
            @Override
            public KubeconfigStore kubeconfigs() {
                return new UnwritableKubeconfigs(super.kubeconfigs());
            }
        });
        click("done-merge-ask");
        click("done-merge-yes");
        assertTrue(text("done-merged")
                .contains(cluster.adapters.kubeconfigs().defaultFile().toString()));
        click("done-merge-again");
        assertTrue(find("done-merge-ask").isVisible());
    }

    @Test
    void showsSummaryAndMergesAfterConfirmation() throws Exception {
        cluster = SimulatedCluster.built(1);
        open(cluster.adapters);
        assertEquals(1, Fx.get(((TableView<?>) find("done-members")).getItems()::size));
        assertTrue(text("done-verification-api").contains("192.168.5.200"));
        assertEquals(bounds("done-members").getMinX(), bounds("done-quorum").getMinX());
        assertTrue(
                bounds("done-next-nodes").getMinX() > bounds("done-quorum").getMaxX(),
                "the node failure card stays in the left column");
        click("done-merge-ask");
        click("done-merge-yes");
        assertTrue(text("done-merged").contains(cluster.spec().name()));
    }

    /** Fails every merge. */
    private record UnwritableKubeconfigs(KubeconfigStore files) implements KubeconfigStore {
        @Override
        public Optional<Path> merge(Path file, String name, Secret kubeconfig) throws ProblemException {
            throw Problem.blocking(ProblemCode.KUBECONFIG_UNREADABLE, Map.of("file", file.toString()))
                    .asException();
        }

        @Override
        public void archive(Path file) {
            throw new AssertionError("the summary archives nothing");
        }

        @Override
        public Path defaultFile() {
            return files.defaultFile();
        }

        @Override
        public boolean contains(Path file, String name, Secret kubeconfig) throws ProblemException {
            return files.contains(file, name, kubeconfig);
        }

        @Override
        public Secret load(Path file) throws ProblemException {
            return files.load(file);
        }
    }
}
