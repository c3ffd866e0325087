// SPDX-License-Identifier: Apache-2.0
package dev.hearth.adapter.storage;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.hearth.engine.plan.StepId;
import dev.hearth.port.Preflight.Finding;
import dev.hearth.port.Preflight.RemediationOffer;
import java.time.Instant;
import java.util.List;

/**
 * Formats the likely causes of failures as a JSON line in the style of {@link EventJson}. It is not a run event,
 * because diagnosis happens after the run ends.
 */
public final class CausesJson {
    private final ObjectMapper mapper = new ObjectMapper();

    /**
     * Returns a line without a terminator, such as
     * {@code {"at":"…","event":"likely-causes","steps":["node2/join-server"],"causes":[{"id":"node2/net.fw",…}]}}.
     *
     * @param steps the steps that failed because of these causes
     * @param causes the causes, most likely first
     */
    public String toLine(Instant at, List<StepId> steps, List<Finding> causes) {
        ObjectNode json = mapper.createObjectNode();
        json.put("at", at.toString())
                .put("event", "likely-causes")
                .set("steps", JsonValues.writeStepIds(mapper, steps));
        ArrayNode causesJson = json.putArray("causes");
        causes.forEach(cause -> causesJson.add(toJson(cause)));
        try {
            return mapper.writeValueAsString(json);
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("a tree of texts is always JSON", e);
        }
    }

    private ObjectNode toJson(Finding cause) {
        ObjectNode json = mapper.createObjectNode();
        json.put("id", cause.id())
                .put("check", cause.check())
                .put("node", cause.node())
                .put("status", JsonValues.toKebabCase(cause.status()))
                .put("found", cause.found());
        if (cause.problem() != null) {
            json.set("problem", JsonValues.writeProblem(mapper, cause.problem()));
        }
        ArrayNode remediations = json.putArray("mend");
        cause.offers().stream().map(RemediationOffer::id).forEach(remediations::add);
        return json;
    }
}
