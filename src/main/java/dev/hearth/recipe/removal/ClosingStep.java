// SPDX-License-Identifier: Apache-2.0
package dev.hearth.recipe.removal;

import dev.hearth.domain.cluster.ClusterSpec;
import dev.hearth.domain.cluster.NodeSpec;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.engine.plan.Change;
import dev.hearth.engine.plan.Edge;
import dev.hearth.engine.plan.Lock;
import dev.hearth.engine.plan.Patience;
import dev.hearth.engine.plan.Probe;
import dev.hearth.engine.plan.Step;
import dev.hearth.engine.plan.StepContext;
import dev.hearth.engine.plan.StepInfo;
import dev.hearth.node.mend.Cure;
import dev.hearth.node.mend.OwnRules;
import dev.hearth.recipe.shared.Ports;
import dev.hearth.recipe.shared.SideBySide;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Takes back what Hearth let the node that left in by, on the firewalls of the others. One that cannot be reached keeps
 * its rules, and is named.
 */
final class ClosingStep implements Step {
    private final List<NodeSpec> others;
    private final ClusterSpec staying;
    private final NodeSpec leaving;
    private final Ports ports;

    ClosingStep(ClusterSpec staying, NodeSpec leaving, Ports ports) {
        this.staying = staying;
        this.others = staying.nodes().stream().filter(node -> !node.adopted()).toList();
        this.leaving = leaving;
        this.ports = ports;
    }

    /** @param reached whether it could be asked */
    private record Rules(NodeSpec node, boolean reached, List<Cure.Deed> deeds) {}

    @Override
    public StepInfo info() {
        return new StepInfo(
                RemovalIds.CLOSING,
                RemovalIds.COMPONENT,
                null,
                List.of(Edge.hard(RemovalIds.RELEASE, "member")),
                others.stream().map(node -> Lock.node(node.name())).collect(Collectors.toSet()),
                Patience.none("ufw show added"));
    }

    @Override
    public Probe probe(StepContext context) throws ProblemException, InterruptedException {
        List<Rules> all = rules();
        List<Change> changes = new ArrayList<>();
        all.forEach(one -> one.deeds()
                .forEach(deed -> changes.add(
                        new Change(Change.Verb.REMOVE, deed.line(), one.node().name()))));
        String unseen = all.stream()
                .filter(one -> !one.reached())
                .map(one -> one.node().name())
                .collect(Collectors.joining(", "));
        return changes.isEmpty()
                ? Probe.satisfied("rules of Hearth for " + leaving.address() + ": none"
                        + (unseen.isEmpty() ? "" : ", not asked: " + unseen))
                : new Probe.Needed(changes.size() + " rules for " + leaving.address(), changes);
    }

    @Override
    public void act(StepContext context) throws ProblemException, InterruptedException {
        for (Rules one : rules()) {
            for (Cure.Deed deed : one.deeds()) {
                context.log(one.node().name() + ": " + deed.line());
                ports.shell(one.node()).done(deed.command());
            }
        }
    }

    private List<Rules> rules() throws ProblemException, InterruptedException {
        return SideBySide.all(others, node -> {
            try {
                return new Rules(
                        node,
                        true,
                        OwnRules.against(
                                leaving.address(),
                                ports.shell(node).mendable(staying.addresses().vip(), node.address())));
            } catch (ProblemException e) {
                return new Rules(node, false, List.of());
            }
        });
    }
}
