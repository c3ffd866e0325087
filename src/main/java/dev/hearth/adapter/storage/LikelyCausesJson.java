// SPDX-License-Identifier: Apache-2.0
package dev.hearth.adapter.storage;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.hearth.domain.problem.Problem;
import dev.hearth.engine.plan.StepId;
import dev.hearth.port.Preflight;
import dev.hearth.port.Preflight.RemediationOffer;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Formats the likely causes of failures as a JSON line in the style of {@link EventJson}. It is not a run event,
 * because diagnosis happens after the run ends.
 */
public final class LikelyCausesJson {
    private record Line(Instant at, String event, List<StepId> steps, List<Cause> causes) {}

    private record Cause(
            String id,
            String check,
            @Nullable String node,
            Preflight.Status status,
            String found,

            @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable
            Problem problem,

            List<String> mend) {}

    /**
     * Returns a line without a terminator, such as
     * {@code {"at":"…","event":"likely-causes","steps":["node2/join-server"],"causes":[{"id":"node2/net.fw",…}]}}.
     *
     * @param steps the steps that failed because of these causes
     * @param causes the causes, most likely first
     */
    public String toLine(Instant at, List<StepId> steps, List<Preflight.Finding> causes) {
        List<Cause> stored = causes.stream()
                .map(cause -> new Cause(
                        cause.id(),
                        cause.check(),
                        cause.node(),
                        cause.status(),
                        cause.found(),
                        cause.problem(),
                        cause.offers().stream().map(RemediationOffer::id).toList()))
                .toList();
        return RunEventJsonBinding.MAPPER
                .valueToTree(new Line(at, "likely-causes", steps, stored))
                .toString();
    }
}
