// SPDX-License-Identifier: Apache-2.0
package dev.hearth.adapter.store;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.hearth.domain.platform.MoreCopies;
import java.time.Instant;

/** A prepared commit, as a line of JSON beside those of {@link EventJson}. */
public final class CopiesJson {
    private final ObjectMapper mapper = new ObjectMapper();

    /**
     * {@code {"at":"…","event":"copies","what":"postgres","lines":[{"path":"apps/db.yaml","line":5,"before":"instances:
     * 2","after":"instances: 3"}]}}.
     */
    public String line(Instant at, MoreCopies offer) {
        ObjectNode json = mapper.createObjectNode();
        ArrayNode lines = json.put("at", at.toString())
                .put("event", "copies")
                .put("what", offer.what().id())
                .putArray("lines");
        offer.lines()
                .forEach(line -> lines.addObject()
                        .put("path", line.path())
                        .put("line", line.number())
                        .put("before", line.before().strip())
                        .put("after", line.after().strip()));
        try {
            return mapper.writeValueAsString(json);
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("a tree of texts is always JSON", e);
        }
    }
}
