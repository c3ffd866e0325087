// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.graph;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearth.engine.plan.Edge;
import dev.hearth.engine.plan.Plan;
import java.util.BitSet;
import java.util.List;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

class GraphModelTest {
    @Test
    void groupsStepsByComponentAndNode() {
        GraphModel model = GraphModel.of(SamplePlans.servers(3));
        assertEquals(List.of("cluster", "node1", "node2", "node3"), model.lanes());
        assertEquals(
                new TreeSet<>(List.of(
                        "downloads@cluster",
                        "nodes@node1",
                        "nodes@node2",
                        "nodes@node3",
                        "k3s@node1",
                        "k3s@node1#2",
                        "k3s@node2",
                        "k3s@node3",
                        "k3s@cluster",
                        "kube-vip@cluster",
                        "join@node2",
                        "join@node3",
                        "finish@cluster")),
                new TreeSet<>(model.groups().stream()
                        .map(group -> name(model, group.index()))
                        .toList()),
                "k3s on node1 has a second group, because credentials are fetched before the node is Ready");
    }

    @Test
    void omitsImpliedLinks() {
        GraphModel model = GraphModel.of(SamplePlans.servers(3));
        List<String> links = model.links().stream()
                .map(link -> name(model, link.from()) + ">" + name(model, link.to()) + (link.isHard() ? "" : "?"))
                .toList();
        assertTrue(links.contains("kube-vip@cluster>join@node2"), links.toString());
        assertTrue(links.contains("k3s@node1#2>kube-vip@cluster?"), links.toString());
        assertFalse(
                links.contains("kube-vip@cluster>join@node3"), "the link is implied by the previous join: " + links);
        assertFalse(links.contains("nodes@node2>join@node2?"), "the link is implied by k3s on node2: " + links);
    }

    @Test
    void keepsHardLinkImpliedOnlyByRecommendedLinks() {
        StepGroupLink hard = new StepGroupLink(0, 1, Edge.Strength.HARD, List.of("edge.a"));
        StepGroupLink recommended = new StepGroupLink(1, 2, Edge.Strength.GUIDANCE, List.of("edge.b"));
        StepGroupLink hardShortcut = new StepGroupLink(0, 2, Edge.Strength.HARD, List.of("edge.c"));
        assertEquals(
                List.of(hard, recommended, hardShortcut),
                TransitiveReduction.of(List.of(hard, recommended, hardShortcut), false),
                "a recommended link does not imply a hard link");
        assertEquals(
                List.of(hard, recommended),
                TransitiveReduction.of(List.of(hard, recommended, hardShortcut), true),
                "an enforced recommended link implies a hard link");
        StepGroupLink recommendedShortcut = new StepGroupLink(0, 2, Edge.Strength.GUIDANCE, List.of("edge.c"));
        assertEquals(
                List.of(hard, recommended),
                TransitiveReduction.of(List.of(hard, recommended, recommendedShortcut), false));
    }

    @Test
    void groupsRandomPlansWithoutCycles() {
        for (long seed = 0; seed < 300; seed++) {
            Plan plan = SamplePlans.random(seed, 2 + (int) (seed % 60));
            GraphModel model = GraphModel.of(plan);
            String context = "seed " + seed;
            BitSet seen = new BitSet();
            for (StepGroup group : model.groups()) {
                assertEquals(group, model.groups().get(group.index()), context);
                for (int step : group.steps()) {
                    assertFalse(seen.get(step), context);
                    seen.set(step);
                    assertEquals(group, model.groupOf(step), context);
                    assertEquals(group.component(), plan.info(step).component(), context);
                    assertEquals(group.lane(), GraphModel.lane(plan.info(step)), context);
                }
            }
            assertEquals(plan.size(), seen.cardinality(), context);
            for (StepGroupLink link : model.links()) {
                assertTrue(link.from() < link.to(), context + " " + link);
            }
            for (int step = 0; step < plan.size(); step++) {
                int group = model.groupOf(step).index();
                for (Edge edge : plan.info(step).edges()) {
                    int from = model.groupOf(plan.ordinal(edge.dependency()).orElseThrow())
                            .index();
                    assertTrue(
                            from == group || model.upstream(group).get(from),
                            context + ": reduction lost " + from + " before " + group);
                    assertTrue(from == group || model.downstream(from).get(group), context);
                }
            }
        }
    }

    private static String name(GraphModel model, int group) {
        StepGroup named = model.groups().get(group);
        return named.component() + "@" + named.lane() + (named.part() == 1 ? "" : "#" + named.part());
    }
}
