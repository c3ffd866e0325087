// SPDX-License-Identifier: Apache-2.0
package dev.hearth.adapter.store;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.hearth.engine.plan.StepId;
import dev.hearth.port.Preflight.Finding;
import dev.hearth.port.Preflight.Offer;
import java.time.Instant;
import java.util.List;

/**
 * What was found behind failures, as a line of JSON beside those of {@link EventJson}; no run has such an event,
 * because it is looked for after the end.
 */
public final class CausesJson {
    private final ObjectMapper mapper = new ObjectMapper();

    /**
     * {@code {"at":"…","event":"likely-causes","steps":["node2/join-server"],"causes":[{"id":"node2/net.fw",…}]}},
     * without its end.
     *
     * @param steps that have failed by these causes
     * @param causes the most likely first
     */
    public String line(Instant at, List<StepId> steps, List<Finding> causes) {
        ObjectNode json = mapper.createObjectNode();
        json.put("at", at.toString()).put("event", "likely-causes").set("steps", Parts.ids(mapper, steps));
        ArrayNode all = json.putArray("causes");
        causes.forEach(cause -> all.add(cause(cause)));
        try {
            return mapper.writeValueAsString(json);
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("a tree of texts is always JSON", e);
        }
    }

    private ObjectNode cause(Finding cause) {
        ObjectNode json = mapper.createObjectNode();
        json.put("id", cause.id())
                .put("check", cause.check())
                .put("node", cause.node())
                .put("status", Parts.word(cause.status()))
                .put("found", cause.found());
        if (cause.problem() != null) {
            json.set("problem", Parts.problem(mapper, cause.problem()));
        }
        ArrayNode mend = json.putArray("mend");
        cause.offers().stream().map(Offer::id).forEach(mend::add);
        return json;
    }
}
