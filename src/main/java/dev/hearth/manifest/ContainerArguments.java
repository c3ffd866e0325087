// SPDX-License-Identifier: Apache-2.0
package dev.hearth.manifest;

import dev.hearth.domain.kubernetes.ObjectRef;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Adds command-line arguments to a controller in an upstream manifest. */
final class ContainerArguments {
    private ContainerArguments() {}

    /**
     * Appends the arguments to every container of the workload.
     *
     * @param upstream the objects, which are modified in place
     */
    @SuppressWarnings("unchecked")
    static void append(List<Map<String, Object>> upstream, ObjectRef workload, List<String> added) {
        for (Map<String, Object> object : upstream) {
            if (!workload.kind().equals(object.get("kind"))
                    || !workload.name()
                            .equals(YamlDocuments.mappingAt(object, "metadata").get("name"))) {
                continue;
            }
            for (Object container : (List<Object>)
                    YamlDocuments.mappingAt(object, "spec", "template", "spec").getOrDefault("containers", List.of())) {
                Map<String, Object> controller = (Map<String, Object>) container;
                List<Object> arguments = new ArrayList<>((List<Object>) controller.getOrDefault("args", List.of()));
                arguments.addAll(added);
                controller.put("args", arguments);
            }
        }
    }
}
