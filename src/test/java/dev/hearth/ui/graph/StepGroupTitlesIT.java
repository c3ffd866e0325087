// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.graph;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearth.domain.cluster.ClusterDraft;
import dev.hearth.domain.cluster.ClusterDraft.Advanced;
import dev.hearth.domain.cluster.ClusterDraft.Certificates;
import dev.hearth.domain.cluster.ClusterDraft.Git;
import dev.hearth.domain.cluster.ClusterDraft.Rfc2136;
import dev.hearth.domain.cluster.ClusterDraft.Route53;
import dev.hearth.domain.cluster.ClusterDraftValidator;
import dev.hearth.domain.cluster.ValidationResult;
import dev.hearth.engine.plan.Plan;
import dev.hearth.i18n.Texts;
import dev.hearth.ui.fx.Icon;
import dev.hearth.ui.fx.Theme;
import dev.hearth.ui.testing.ClippingCheck;
import dev.hearth.ui.testing.DeterministicAdapters;
import dev.hearth.ui.testing.DeterministicClock;
import dev.hearth.ui.testing.Fx;
import dev.hearth.ui.testing.HeadlessToolkit;
import dev.hearth.ui.testing.Screenshots;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import javafx.scene.layout.StackPane;
import javafx.stage.Stage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks the box titles of the full build plan. */
@ExtendWith(HeadlessToolkit.class)
class StepGroupTitlesIT {
    private static final int WIDTH = 3400;
    private static final int HEIGHT = 460;

    private final Texts texts = Texts.forLocale(Locale.ENGLISH);
    private final PlanLabels labels = new PlanLabels(texts);

    @ParameterizedTest
    @ValueSource(strings = {"keep", "overlap"})
    void givesEachStepGroupDescriptiveUniqueTitle(String order) throws Exception {
        List<StepGroup> groups = GraphModel.of(plan(order)).groups();
        List<String> numbered = groups.stream()
                .filter(group -> group.part() > 1)
                .filter(group -> labels.group(group).equals(numberedTitle(group)))
                .map(group -> labels.groupInLane(group) + " begins with " + group.firstStepKey())
                .toList();
        assertEquals(List.of(), numbered);
        Set<String> seen = new HashSet<>();
        assertEquals(
                List.of(),
                groups.stream()
                        .map(labels::groupInLane)
                        .filter(name -> !seen.add(name))
                        .toList());
    }

    @Test
    void givesEachComponentDistinctIcon() throws Exception {
        Map<Icon, String> taken = new TreeMap<>();
        Set<String> components = new HashSet<>(GraphModel.of(plan("keep")).groups().stream()
                .map(StepGroup::component)
                .toList());
        components.add("removal");
        assertTrue(components.contains("argo-cd"), components::toString);
        for (String component : components) {
            Icon icon = StatusStyle.groupIcon(component);
            assertNotEquals(Icon.WRENCH, icon, component);
            assertEquals(null, taken.put(icon, component), () -> component + " looks like another");
        }
    }

    @Test
    void truncatesNoTitle() throws Exception {
        Plan plan = plan("keep");
        GraphModel model = GraphModel.of(plan);
        Stage stage = Fx.get(() -> {
            GraphView graph = new GraphView(model, plan, labels, new LaneLayout());
            graph.setAnimationsEnabled(false);
            return Screenshots.show(Theme.LIGHT, new StackPane(graph), WIDTH, HEIGHT);
        });
        // Move the focus off the boxes. A box shows the focus only if its window has it, which is up to JavaFX.
        Fx.run(stage.getScene().getRoot()::requestFocus);
        Screenshots.takeInBothThemes(stage, "graph-whole", theme -> {});
        assertEquals(
                List.of(),
                Fx.get(() -> ClippingCheck.findClipped(stage.getScene().getRoot())));
        Fx.run(stage::close);
    }

    private String numberedTitle(StepGroup group) {
        return texts.get(
                "graph.part",
                Map.of("title", labels.component(group.component()), "part", Integer.toString(group.part())));
    }

    private static Plan plan(String order) throws Exception {
        try (DeterministicAdapters adapters = new DeterministicAdapters(new DeterministicClock())) {
            ClusterDraft draft = adapters.initialDraft();
            Advanced advanced = draft.advanced();
            ValidationResult validation = ClusterDraftValidator.validate(draft.withAdvanced(new Advanced(
                            advanced.mirror(), advanced.releases(), order, advanced.registries(), advanced.acme()))
                    .withPlatform(draft.platform()
                            .withCertificates(new Certificates(
                                    "home.example.com", "", "private-ca", Route53.empty(), Rfc2136.empty()))
                            .withGit(new Git("ssh", "git@git.home.arpa:ann/home.git", "", "", "", ""))));
            return adapters.useCases()
                    .buildCluster()
                    .plan(Objects.requireNonNull(
                            validation.spec(), () -> validation.problems().toString()))
                    .plan();
        }
    }
}
