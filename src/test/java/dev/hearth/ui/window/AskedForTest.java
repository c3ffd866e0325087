// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.window;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearth.domain.cluster.ClusterDraft;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.port.ClusterStore.Saved;
import dev.hearth.ui.fx.Theme;
import dev.hearth.ui.kit.FakeWorkbench;
import dev.hearth.ui.kit.HeadlessToolkit;
import dev.hearth.ui.kit.Samples;
import dev.hearth.ui.kit.Screenshots;
import dev.hearth.ui.kit.TestWindow;
import dev.hearth.ui.kit.Ui;
import dev.hearth.ui.wizard.PageId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import javafx.scene.control.ButtonBase;
import javafx.scene.control.Labeled;
import javafx.scene.control.MenuButton;
import javafx.scene.control.MenuItem;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.stage.Stage;
import javafx.stage.Window;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** What is opened again leads to where something is to be done, and to the very field where a password is entered. */
@ExtendWith(HeadlessToolkit.class)
class AskedForTest {
    @Test
    void theButtonEndsInThePasswordField() {
        FakeWorkbench bench = new FakeWorkbench();
        bench.hosts.pinned.addAll(List.of("192.168.1.11", "192.168.1.12", "192.168.1.13"));
        bench.listed.add(new Saved("home", Samples.NOW, Optional.of(Samples.NOW), 3, Optional.empty()));
        bench.shut =
                Optional.of(Problem.blocking(ProblemCode.SSH_PASSPHRASE_MISSING, Map.of("path", "~/.ssh/id_ed25519")));
        bench.hosts.locked.add("~/.ssh/id_ed25519");
        TestWindow window = Ui.get(() -> TestWindow.on(bench));
        Stage stage = Ui.get(
                () -> Screenshots.show(Theme.LIGHT, window.session.view(), Screenshots.WIDTH, Screenshots.HEIGHT));
        click(stage, "#open-home");
        click(stage, "#cluster-asked-nodes");
        assertEquals(
                "ssh-passphrase", Ui.get(() -> stage.getScene().getFocusOwner().getId()));
        Ui.run(stage::close);
    }

    @Test
    void aDraftGoesOnAtItsNodes() {
        FakeWorkbench bench = new FakeWorkbench();
        bench.listed.add(new Saved("attic", Samples.NOW, Optional.empty(), 3, Optional.empty()));
        TestWindow window = Ui.get(() -> TestWindow.on(bench));
        Stage stage = Ui.get(
                () -> Screenshots.show(Theme.LIGHT, window.session.view(), Screenshots.WIDTH, Screenshots.HEIGHT));
        click(stage, "#open-attic");
        assertEquals(PageId.NODES, window.session.wizard().currentProperty().get());
        Ui.run(stage::close);
    }

    @Test
    void nothingElseIsOpenedWhileThereIsNoRoomForWhatWasTyped() {
        FakeWorkbench bench = new FakeWorkbench();
        ClusterDraft typed = Samples.draft().withAccepted(Set.of("node1/res.mem"));
        Ui.run(() -> {
            Session session = TestWindow.on(bench).session;
            session.begin(Samples.draft());
            session.wizard().lead(PageId.WELCOME);
            session.draft().set(typed);
            bench.storeProblem = Optional.of(Problem.blocking(ProblemCode.STORE_UNWRITABLE, Map.of("path", "/full")));
            session.begin(Samples.draft().withName("cabin"));
            assertEquals(typed, session.draft().get());
            assertEquals(PageId.WELCOME, session.wizard().currentProperty().get());
            assertEquals(
                    List.of(ProblemCode.STORE_UNWRITABLE),
                    session.wizard().told().stream().map(Problem::code).toList());
            bench.storeProblem = Optional.empty();
            session.begin(Samples.draft().withName("cabin"));
            assertEquals("cabin", session.draft().get().name());
            assertTrue(bench.saved.contains(typed));
            assertEquals(
                    List.of(), session.wizard().page(PageId.WELCOME).problems().getValue());
        });
    }

    @Test
    void aBootstrapThatWasCutOffGoesOnAtReviewAndItsPasswordIsAWayAway() {
        FakeWorkbench bench = new FakeWorkbench();
        bench.listed.add(new Saved("attic", Samples.NOW, Optional.empty(), 3, Optional.empty()));
        bench.past.put("attic", Samples.cutOff(Samples.NOW));
        bench.shut =
                Optional.of(Problem.blocking(ProblemCode.SSH_PASSPHRASE_MISSING, Map.of("path", "~/.ssh/id_ed25519")));
        bench.hosts.locked.add("~/.ssh/id_ed25519");
        TestWindow window = Ui.get(() -> TestWindow.on(bench));
        Stage stage = Ui.get(
                () -> Screenshots.show(Theme.LIGHT, window.session.view(), Screenshots.WIDTH, Screenshots.HEIGHT));
        click(stage, "#open-attic");
        assertEquals(PageId.REVIEW, window.session.wizard().currentProperty().get());
        assertEquals("C_ontinue", ((Labeled) stage.getScene().lookup("#next")).getText());
        for (String way : List.of("#review-go-nodes", "#next")) {
            click(stage, way);
            assertEquals(PageId.NODES, window.session.wizard().currentProperty().get());
            assertEquals(
                    "ssh-passphrase",
                    Ui.get(() -> stage.getScene().getFocusOwner().getId()));
            click(stage, "#step-review");
        }
        bench.shut = Optional.empty();
        click(stage, "#review-again");
        assertEquals("C_ontinue: 19 changes left", ((Labeled) stage.getScene().lookup("#next")).getText());
        Ui.run(stage::close);
    }

    @Test
    void theNumberOfProblemsOpensTheirListAndEachLeadsToItsField() {
        TestWindow window = Ui.get(() -> TestWindow.on(new FakeWorkbench()));
        Stage stage = Ui.get(
                () -> Screenshots.show(Theme.LIGHT, window.session.view(), Screenshots.WIDTH, Screenshots.HEIGHT));
        Ui.run(() -> window.session.begin(Samples.conflict()));
        MenuButton count = Ui.get(() -> (MenuButton) stage.getScene().lookup("#problem-count"));
        assertEquals("3 problems", Ui.get(count::getText));
        Ui.run(() -> {
            count.requestFocus();
            count.fireEvent(new KeyEvent(KeyEvent.KEY_PRESSED, "", "", KeyCode.SPACE, false, false, false, false));
            count.fireEvent(new KeyEvent(KeyEvent.KEY_RELEASED, "", "", KeyCode.SPACE, false, false, false, false));
        });
        Window list = Ui.get(() -> Window.getWindows().stream()
                .filter(each -> each != stage && each.isShowing())
                .findFirst()
                .orElseThrow());
        Screenshots.both(list, "problem-list", theme -> {});
        assertEquals(
                List.of(
                        "The gateway: outside of the subnet",
                        "The DHCP range and the pool overlap",
                        "The shared address and node2 overlap"),
                Ui.get(() -> count.getItems().stream().map(MenuItem::getText).toList()));
        List<String> fields = new ArrayList<>();
        for (MenuItem item : Ui.get(() -> List.copyOf(count.getItems()))) {
            Ui.run(item::fire);
            fields.add(Ui.get(() -> stage.getScene().getFocusOwner().getId()));
        }
        assertEquals(List.of("network-gateway", "network-dhcp", "network-vip"), fields);
        Ui.run(stage::close);
    }

    private static void click(Stage stage, String selector) {
        Ui.run(() -> {
            stage.getScene().getRoot().applyCss();
            stage.getScene().getRoot().layout();
            ((ButtonBase) stage.getScene().lookup(selector)).fire();
        });
    }
}
