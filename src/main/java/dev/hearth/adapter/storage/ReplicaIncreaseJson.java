// SPDX-License-Identifier: Apache-2.0
package dev.hearth.adapter.storage;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.hearth.domain.platform.ReplicaIncrease;
import java.time.Instant;

/** Formats a proposed replica increase as a JSON line in the style of {@link EventJson}. */
public final class ReplicaIncreaseJson {

    /**
     * Returns a line such as
     * {@code {"at":"…","event":"copies","what":"postgres","lines":[{"path":"apps/db.yaml","line":5,"before":"instances:
     * 2","after":"instances: 3"}]}}.
     */
    public String toLine(Instant at, ReplicaIncrease increase) {
        ObjectNode json = JsonNodeFactory.instance.objectNode();
        ArrayNode lines = json.put("at", at.toString())
                .put("event", "copies")
                .put("what", increase.target().id())
                .putArray("lines");
        increase.lines()
                .forEach(line -> lines.addObject()
                        .put("path", line.path())
                        .put("line", line.number())
                        .put("before", line.before().strip())
                        .put("after", line.after().strip()));
        return json.toString();
    }
}
