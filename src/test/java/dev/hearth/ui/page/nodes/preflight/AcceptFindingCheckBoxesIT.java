// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.nodes.preflight;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.port.Preflight.Finding;
import dev.hearth.port.Preflight.Report;
import dev.hearth.port.Preflight.Status;
import dev.hearth.ui.fx.Theme;
import dev.hearth.ui.testing.AccessibilityCheck;
import dev.hearth.ui.testing.Fx;
import dev.hearth.ui.testing.HeadlessToolkit;
import dev.hearth.ui.testing.InstrumentedAdapters;
import dev.hearth.ui.testing.Screenshots;
import dev.hearth.ui.testing.SessionFixture;
import dev.hearth.ui.testing.UiSamples;
import dev.hearth.ui.wizard.PageId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import javafx.scene.control.ButtonBase;
import javafx.scene.control.CheckBox;
import javafx.scene.control.Label;
import javafx.stage.Stage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(HeadlessToolkit.class)
class AcceptFindingCheckBoxesIT {
    private static final Set<String> MEMORY = Set.of("node1/res.mem", "node2/res.mem", "node3/res.mem");

    @Test
    void acceptsForAllNodesAndShowsPerNodeCheckBoxesWhenTheyDiffer() {
        SessionFixture window =
                Fx.get(() -> SessionFixture.create(createAdapters()).withTheme(Theme.LIGHT));
        Stage stage = Fx.get(
                () -> Screenshots.show(Theme.LIGHT, window.session.view(), Screenshots.WIDTH, Screenshots.HEIGHT));
        Fx.run(() -> {
            window.session.openNew(UiSamples.draft());
            window.session.wizard().next();
            window.session.wizard().next();
        });
        Fx.run(() -> window.session.view().requestFocus());
        Screenshots.takeInBothThemes(stage, "nodes-accept", window.session.view()::show);
        assertTrue(
                Fx.get(() -> stage.getScene().getRoot().lookupAll(".label").stream()
                        .anyMatch(label ->
                                ((Label) label).getText().equals("Should fix or accept: 5. Counted per node."))),
                "the headline says that it counts per node, because the list has only two rows");
        assertFalse(exists(stage, "accept-node1-res-mem"), "one checkbox covers all three nodes");
        fire(stage, "accept-all-res-mem");
        assertEquals(MEMORY, accepted(window));
        fire(stage, "accept-all-res-mem");
        assertEquals(Set.of(), accepted(window));

        fire(stage, "accept-each-res-mem");
        fire(stage, "accept-node2-res-mem");
        assertEquals(Set.of("node2/res.mem"), accepted(window));
        assertTrue(checkBox(stage, "accept-all-res-mem").isIndeterminate());

        fire(stage, "accept-all-res-disk");
        Screenshots.settle(stage);
        Fx.run(() -> window.session.view().requestFocus());
        Screenshots.takeInBothThemes(stage, "nodes-accepting", window.session.view()::show);
        assertEquals(List.of(), Fx.get(() -> AccessibilityCheck.findViolations(window.session.view())));
        fire(stage, "accept-all-res-disk");

        fire(stage, "preflight-run");
        Screenshots.settle(stage);
        assertTrue(
                exists(stage, "accept-node1-res-mem"),
                "per-node checkboxes are expanded automatically when they differ");
        fire(stage, "accept-all-res-mem");
        assertEquals(MEMORY, accepted(window));
        assertTrue(checkBox(stage, "accept-node1-res-mem").isSelected());
        Fx.run(stage::close);
    }

    @Test
    void nextButtonFocusesFirstBlockingFinding() {
        SessionFixture window =
                Fx.get(() -> SessionFixture.create(createAdapters()).withTheme(Theme.LIGHT));
        Stage stage = Fx.get(
                () -> Screenshots.show(Theme.LIGHT, window.session.view(), Screenshots.WIDTH, Screenshots.HEIGHT));
        Fx.run(() -> {
            window.session.openNew(UiSamples.draft());
            window.session.wizard().next();
            window.session.wizard().next();
        });
        assertEquals("accept-all-res-mem", focusedAfterNext(window, stage));
        fire(stage, "accept-all-res-mem");
        assertEquals("accept-all-res-disk", focusedAfterNext(window, stage));
        fire(stage, "preflight-as-matrix");
        assertEquals("finding-node1-res-disk", focusedAfterNext(window, stage));
        Fx.run(() -> window.session
                .draft()
                .edit(draft -> draft.withNodes(draft.nodes().subList(0, 2))));
        Fx.run(() -> window.session.view().focus(FindingFieldMapper.CHECKS));
        assertEquals("preflight-run", focused(stage), "the findings are stale, because the node list has changed");
        Fx.run(stage::close);
    }

    private static String focusedAfterNext(SessionFixture window, Stage stage) {
        Fx.run(() -> window.session.view().requestFocus());
        Fx.run(window.session.wizard()::next);
        assertEquals(
                PageId.NODES,
                Fx.get(() -> window.session.wizard().currentProperty().get()));
        return focused(stage);
    }

    private static String focused(Stage stage) {
        return Fx.get(() -> stage.getScene().getFocusOwner().getId());
    }

    private static InstrumentedAdapters createAdapters() {
        InstrumentedAdapters adapters = new InstrumentedAdapters();
        adapters.hosts.trust("192.168.1.11", "192.168.1.12", "192.168.1.13");
        List<Finding> findings = new ArrayList<>();
        for (String node : List.of("node1", "node2", "node3")) {
            findings.add(new Finding("ssh", node, Status.OK, "", null));
            findings.add(new Finding(
                    "res.mem",
                    node,
                    Status.SHOULD_FIX,
                    "3.7 GiB",
                    Problem.warning(
                            ProblemCode.PREFLIGHT_MEMORY,
                            Map.of("node", node, "found", "3.7 GiB", "required", "4 GiB"))));
            findings.add(
                    node.equals("node3")
                            ? new Finding("res.disk", node, Status.OK, "212 GiB", null)
                            : new Finding(
                                    "res.disk",
                                    node,
                                    Status.SHOULD_FIX,
                                    "11 GiB",
                                    Problem.warning(
                                            ProblemCode.DISK_FULL,
                                            Map.of(
                                                    "host",
                                                    node,
                                                    "path",
                                                    "/var/lib",
                                                    "needed",
                                                    "20 GiB",
                                                    "free",
                                                    "11 GiB"))));
        }
        adapters.preflight = spec -> new Report(UiSamples.NOW, findings);
        return adapters;
    }

    private static Set<String> accepted(SessionFixture window) {
        return Fx.get(() -> Set.copyOf(window.session.draft().get().accepted()));
    }

    private static boolean exists(Stage stage, String id) {
        return Fx.get(() -> stage.getScene().lookup("#" + id) != null);
    }

    private static CheckBox checkBox(Stage stage, String id) {
        return Fx.get(() -> (CheckBox) stage.getScene().lookup("#" + id));
    }

    private static void fire(Stage stage, String id) {
        Fx.run(() -> ((ButtonBase) stage.getScene().lookup("#" + id)).fire());
    }
}
