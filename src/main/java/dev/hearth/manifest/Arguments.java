// SPDX-License-Identifier: Apache-2.0
package dev.hearth.manifest;

import dev.hearth.port.ObjectRef;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** What Hearth tells a controller beside what upstream does. */
final class Arguments {
    private Arguments() {}

    /** @param upstream edited: each container of the workload is given them after its own */
    @SuppressWarnings("unchecked")
    static void add(List<Map<String, Object>> upstream, ObjectRef workload, List<String> added) {
        for (Map<String, Object> object : upstream) {
            if (!workload.kind().equals(object.get("kind"))
                    || !workload.name().equals(Documents.at(object, "metadata").get("name"))) {
                continue;
            }
            for (Object container : (List<Object>)
                    Documents.at(object, "spec", "template", "spec").getOrDefault("containers", List.of())) {
                Map<String, Object> controller = (Map<String, Object>) container;
                List<Object> arguments = new ArrayList<>((List<Object>) controller.getOrDefault("args", List.of()));
                arguments.addAll(added);
                controller.put("args", arguments);
            }
        }
    }
}
