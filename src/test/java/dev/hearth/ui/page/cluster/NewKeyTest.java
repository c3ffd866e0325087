// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.ui.Errand;
import dev.hearth.ui.fx.Theme;
import dev.hearth.ui.kit.Accessible;
import dev.hearth.ui.kit.Clipped;
import dev.hearth.ui.kit.FakeDesktop;
import dev.hearth.ui.kit.HeadlessToolkit;
import dev.hearth.ui.kit.Keyboard;
import dev.hearth.ui.kit.Screenshots;
import dev.hearth.ui.kit.Ui;
import dev.hearth.ui.trust.NewKeys;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import javafx.scene.Parent;
import javafx.scene.input.KeyCode;
import javafx.stage.Stage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** A machine of a cluster that stands was replaced: it is said once, and then the cluster is looked at with it. */
@ExtendWith(HeadlessToolkit.class)
class NewKeyTest {
    private static final Problem CHANGED = Problem.blocking(
            ProblemCode.SSH_HOST_KEY_CHANGED,
            Map.of(
                    "host",
                    "192.168.5.12",
                    "pinned",
                    "SHA256:R1q0Yw8dVvUe3C2kzA7hS5xTn4mJb6LpGf9oKiWuEs0",
                    "found",
                    "SHA256:nThbg6kXUpJWGl7E1IGOCspRomTxdCARLvi676afb39"));

    private final Played played = new Played(3);
    private AftercareViewModel aftercare;

    private Stage open() {
        played.hosts.pinned.addAll(Set.of("192.168.5.11", "192.168.5.12", "192.168.5.13"));
        played.hosts.changed.add("192.168.5.12");
        return Ui.get(() -> {
            ClusterViewModel cluster = played.page(0.5);
            aftercare = new AftercareViewModel(played.context(), cluster);
            ClusterPage page = new ClusterPage(
                    aftercare,
                    new CopiesViewModel(played.context(), cluster),
                    new NewKeys(played.context()),
                    () -> null,
                    new FakeDesktop(),
                    (to, field) -> {});
            Stage stage = Screenshots.show(Theme.LIGHT, (Parent) page.view(), 1035, 690);
            cluster.entered();
            played.finds(Map.of("node2/connect", Played.fails("node2/connect", CHANGED)));
            played.says("True", "False", "True");
            return stage;
        });
    }

    @Test
    void thePageLeadsToTheQuestionAndLooksAgain() {
        Stage stage = open();
        Screenshots.both(stage, "cluster-new-key", theme -> {});
        assertEquals(List.of(), Ui.get(() -> Clipped.in(stage.getScene().getRoot())));
        assertEquals(
                List.of(), Ui.get(() -> Accessible.nameless(stage.getScene().getRoot())));
        int looks = played.looks.size();
        trust(new Keyboard(stage).tabTo("cluster-new-key"));
        assertEquals(Set.of(), played.hosts.changed);
        assertEquals(looks + 1, played.looks.size());
        Ui.run(stage::close);
    }

    @Test
    void soDoesWhatIsRefusedForIt() {
        Stage stage = open();
        played.noPlan = Optional.of(CHANGED);
        Ui.run(() -> aftercare.answer(Errand.DRILL, "", "", false));
        trust(new Keyboard(stage).tabTo("aftercare-new-key"));
        assertEquals(Set.of(), played.hosts.changed);
        assertEquals(Optional.empty(), Ui.get(() -> aftercare.questionProperty().getValue()));
        Ui.run(stage::close);
    }

    private static void trust(Keyboard keys) {
        keys.press(KeyCode.SPACE)
                .tabTo("host-key-sure")
                .press(KeyCode.SPACE)
                .tabTo("host-key-trust")
                .press(KeyCode.SPACE);
    }
}
