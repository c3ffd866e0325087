// SPDX-License-Identifier: Apache-2.0
package dev.hearth.provision.removal;

import dev.hearth.domain.cluster.NodeSpec;
import dev.hearth.domain.message.MessageKey;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.engine.plan.Edge;
import dev.hearth.engine.plan.PlannedChange;
import dev.hearth.engine.plan.ProbeResult;
import dev.hearth.engine.plan.RetryPolicy;
import dev.hearth.engine.plan.Step;
import dev.hearth.engine.plan.StepContext;
import dev.hearth.engine.plan.StepInfo;
import dev.hearth.provision.step.StepIds;
import dev.hearth.provision.step.StepInfos;
import java.util.List;

/**
 * Removes the node from the plan file. This comes last, because the removal can be rerun only while the node is listed.
 * Unrelated cluster problems do not keep the node in the plan.
 */
final class UpdatePlanFileStep implements Step {
    private final NodeSpec departing;
    private final PlanFileNodeList inventory;

    UpdatePlanFileStep(NodeSpec departing, PlanFileNodeList inventory) {
        this.departing = departing;
        this.inventory = inventory;
    }

    @Override
    public StepInfo info() {
        return StepInfos.onCluster(
                RemovalStepIds.PLAN_FILE,
                "finish",
                RetryPolicy.immediate(inventory.location()),
                List.of(
                        Edge.hard(RemovalStepIds.DELETE_NODE, "member"),
                        Edge.ordering(StepIds.VERIFY, "removal-verified"),
                        Edge.ordering(RemovalStepIds.FIREWALL_RULES, "firewall-closed"),
                        Edge.hard(RemovalStepIds.uninstall(departing), "cleaned")));
    }

    @Override
    public List<PlannedChange> plannedChanges() {
        return List.of(new PlannedChange(PlannedChange.Verb.CHANGE, inventory.location(), "desktop"));
    }

    @Override
    public ProbeResult probe(StepContext context) throws ProblemException {
        return inventory.containsNode(departing.name())
                ? new ProbeResult.Needed(
                        MessageKey.LISTED_IN.of(departing.name(), inventory.location()), plannedChanges())
                : ProbeResult.satisfied(MessageKey.NOT_LISTED_IN.of(departing.name(), inventory.location()));
    }

    @Override
    public void apply(StepContext context) throws ProblemException {
        if (!inventory.removeNode(departing.name())) {
            context.log(MessageKey.COMMENTS_LOST.of(inventory.location()));
        }
    }
}
