// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hearth.application.SealSecret;
import dev.hearth.domain.cluster.ClusterDraft;
import dev.hearth.domain.cluster.ClusterSpec;
import dev.hearth.domain.secret.Secret;
import dev.hearth.simulator.fault.FaultScenarios;
import dev.hearth.ui.testing.AccessibilityCheck;
import dev.hearth.ui.testing.FakeDesktopIntegration;
import dev.hearth.ui.testing.HeadlessToolkit;
import dev.hearth.ui.testing.PageState;
import dev.hearth.ui.testing.Screenshots;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import javafx.scene.Node;
import javafx.scene.Scene;
import javafx.scene.control.Button;
import javafx.scene.control.ComboBox;
import javafx.scene.control.TextArea;
import javafx.scene.layout.VBox;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(HeadlessToolkit.class)
class AppsSectionIT {
    private static final String SECRET =
            "apiVersion: v1\nkind: Secret\nmetadata: {name: db}\nstringData: {password: example}\n";
    private static final String SEALED = "apiVersion: bitnami.com/v1alpha1\nkind: SealedSecret\n";

    private final List<String> requests = new ArrayList<>();

    @Test
    void sealsPastedSecretWithSelectedScope() {
        PageState state = show("cluster-apps", FaultScenarios::withDnsAndGit, scene -> {
            ((ComboBox<?>) scene.lookup("#seal-scope")).getSelectionModel().select(2);
            seal(scene);
            assertEquals(SEALED, ((TextArea) scene.lookup("#seal-output")).getText());
        });

        assertEquals("Optional[NAMESPACE_WIDE] " + SECRET, requests.getFirst());
        state.assertEnabled("cluster-example-app");
        state.assertEnabled("seal-save");
    }

    @Test
    void discardsResultWhenInputChangesAndExplainsMissingRepository() {
        PageState state = show("cluster-apps-no-git", plan -> plan, scene -> {
            seal(scene);
            ((TextArea) scene.lookup("#seal-input")).appendText("# edited");
        });

        state.assertHidden("seal-output");
        state.assertHidden("cluster-example-app");
        state.assertShows("example-app-blocker", "needs a Git repository");
    }

    private static void seal(Scene scene) {
        ((TextArea) scene.lookup("#seal-input")).setText(SECRET);
        ((Button) scene.lookup("#seal-go")).fire();
    }

    private PageState show(String name, UnaryOperator<ClusterDraft> edit, Consumer<Scene> action) {
        DashboardFixture fixture = DashboardFixture.planned(3, edit);
        return Screenshots.take(
                name,
                () -> {
                    ClusterViewModel cluster = fixture.createViewModel();
                    cluster.onEnter();
                    SealSecretViewModel sealing = new SealSecretViewModel(fixture.context(), new SealSecret(null) {
                        @Override
                        public String seal(
                                ClusterSpec spec,
                                Secret input,
                                Optional<SealSecret.Scope> scope,
                                Optional<String> namespace) {
                            requests.add(scope + " " + input.revealText());
                            return SEALED;
                        }
                    });
                    AppsSection section = new AppsSection(
                            fixture.viewModels().maintenance(fixture.context(), cluster),
                            sealing,
                            new FakeDesktopIntegration());
                    VBox page = new VBox(
                            12,
                            section.cards(fixture.draft.spec().orElseThrow()).toArray(Node[]::new));
                    page.getStyleClass().add("h-page");
                    return page;
                },
                Screenshots.WIDTH,
                Screenshots.HEIGHT,
                scene -> {
                    action.accept(scene);
                    scene.lookup("#seal-go").requestFocus();
                    assertEquals(List.of(), AccessibilityCheck.findViolations(scene.getRoot()));
                });
    }
}
