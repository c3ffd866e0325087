// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.cluster;

import dev.hearth.application.CheckedPlan;
import dev.hearth.domain.cluster.NodeSpec;
import dev.hearth.domain.problem.Problem;
import dev.hearth.ui.fx.Icon;
import dev.hearth.ui.wizard.AsyncValue;
import java.util.List;
import java.util.Optional;

/** Removes k3s from all nodes. */
final class UninstallOperation extends Operation {
    static final MaintenanceAction ACTION = new MaintenanceAction("uninstall", Icon.REMOVE, UninstallOperation::new);

    private UninstallOperation(OperationContext context) {
        super(context);
    }

    @Override
    AsyncValue.Loader<CheckedPlan> planner() {
        return unchecked(() -> useCases.uninstall().plan(spec));
    }

    @Override
    void addFields(OperationForm form) {
        addVolumesOn(
                form,
                spec.nodes().stream().map(NodeSpec::name).toList(),
                context.page().texts().get("health.volumes.deleted"));
        form.hint(text(".stays"));
    }

    @Override
    List<Problem> findBlockers() {
        return useCases.uninstall().findBlocker(spec).stream().toList();
    }

    @Override
    Optional<String> nameToConfirm() {
        return Optional.of(spec.name());
    }

    @Override
    boolean takesOverPage() {
        return true;
    }
}
