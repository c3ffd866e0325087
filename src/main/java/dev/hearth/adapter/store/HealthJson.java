// SPDX-License-Identifier: Apache-2.0
package dev.hearth.adapter.store;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.hearth.domain.cluster.Health;
import java.time.Instant;
import java.util.TreeMap;
import java.util.TreeSet;

/** What of a cluster works, as a line of JSON beside those of {@link EventJson}. */
public final class HealthJson {
    private final ObjectMapper mapper = new ObjectMapper();

    /**
     * {@code {"at":"…","event":"health","level":"degraded","api":true,"pages":true,"servers":3,"voting":2,"may-fail":0,"away":["node2"],"workloads":{…}}}.
     *
     * <p>{@code "certificate-ends":"2027-03-01"} is there when that of the pages was not renewed in time,
     * {@code "k3s-certificates-end"} when k3s's own end soon.
     *
     * @param asPlanned whether everything that was looked at is as planned
     */
    public String line(Instant at, Health health, boolean asPlanned) {
        ObjectNode json = mapper.createObjectNode();
        json.put("at", at.toString())
                .put("event", "health")
                .put("level", Parts.word(health.level(asPlanned)))
                .put("api", health.answers())
                .put("pages", health.served())
                .put("servers", health.servers().servers())
                .put("voting", health.voting())
                .put("may-fail", Math.max(0, health.spare()));
        new TreeSet<>(health.away()).forEach(json.putArray("away")::add);
        ObjectNode workloads = json.putObject("workloads");
        new TreeMap<>(health.workloads())
                .forEach((component, found) -> workloads
                        .putObject(component)
                        .put("ready", found.ready())
                        .put("all", found.all()));
        new TreeMap<>(health.ending())
                .forEach((certificate, end) -> json.put(
                        certificate == Health.Certificate.PAGES ? "certificate-ends" : "k3s-certificates-end",
                        end.toString()));
        try {
            return mapper.writeValueAsString(json);
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("a tree of texts is always JSON", e);
        }
    }
}
