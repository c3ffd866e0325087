// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.changes;

import dev.hearth.domain.cluster.ClusterSpec;
import dev.hearth.domain.cluster.NodeSpec;
import dev.hearth.engine.plan.StepId;
import java.util.Map;
import java.util.Optional;

/**
 * Whether a build that was begun goes on with the machines that it was begun on. These need no checks: its steps say
 * themselves what is wrong with them.
 *
 * @param before what was right when it was cut off, and by what that was seen; empty when it was not
 * @param last what the last whole look at the plan found
 */
public record Continued(Map<StepId, String> before, Optional<Dry> last) {
    public static final Continued NOTHING = new Continued(Map.of(), Optional.empty());

    public Continued with(Optional<Dry> look) {
        return new Continued(before, look);
    }

    public boolean on(ClusterSpec spec) {
        return spec.nodes().stream().allMatch(this::on);
    }

    private boolean on(NodeSpec node) {
        StepId door = StepId.of(node.name() + "/connect");
        // What is not let in says so itself, and holds the build.
        boolean seen = last.filter(dry -> dry.right().containsKey(door)).isPresent();
        boolean begun =
                last.filter(dry -> Dry.begun(dry.right().keySet(), node.name())).isPresent();
        boolean same =
                before.getOrDefault(door, "").endsWith(" " + node.access().destination());
        boolean emptied = seen && !begun && Dry.begun(before.keySet(), node.name());
        return begun || (last.isPresent() && !seen) || (same && !emptied);
    }
}
