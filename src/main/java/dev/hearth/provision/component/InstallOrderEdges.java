// SPDX-License-Identifier: Apache-2.0
package dev.hearth.provision.component;

import dev.hearth.engine.plan.Edge;
import dev.hearth.engine.plan.StepId;
import java.util.List;
import java.util.stream.Stream;

/** Creates the edges that keep components in the recommended install order. */
public final class InstallOrderEdges {
    private static final String REASON = "order";

    private InstallOrderEdges() {}

    /** Returns recommended edges to the given steps. */
    public static List<Edge> after(StepId... steps) {
        return Stream.of(steps).map(step -> Edge.recommended(step, REASON)).toList();
    }
}
