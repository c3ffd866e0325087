// SPDX-License-Identifier: Apache-2.0
package dev.hearth.provision.component;

import dev.hearth.domain.cluster.ClusterSpec;
import dev.hearth.domain.cluster.StepOrder;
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

    /**
     * Returns edges that let the next component proceed without a certificate, because a CA may refuse to issue one for
     * days.
     *
     * @param certificateStep the step that is waited for but need not succeed
     * @param required the steps that must succeed
     */
    public static List<Edge> toleratingCertificateFailure(
            ClusterSpec spec, StepId certificateStep, StepId... required) {
        Edge certificateEdge = spec.order() == StepOrder.KEEP
                ? Edge.ordering(certificateStep, REASON)
                : Edge.recommended(certificateStep, REASON);
        return Stream.concat(after(required).stream(), Stream.of(certificateEdge))
                .toList();
    }
}
