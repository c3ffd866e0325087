// SPDX-License-Identifier: Apache-2.0
package dev.hearth.lab;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Lists the desired state of every object in a cluster, normalized so that two builds of the same plan compare equal.
 */
final class ClusterObjectDump {
    /** Kinds that controllers derive from other objects, in varying numbers. */
    private static final Set<String> DERIVED_KINDS = Set.of(
            "CertificateRequest",
            "Challenge",
            "ConfigurationState",
            "ControllerRevision",
            "CSINode",
            "Endpoints",
            "EndpointSlice",
            "Event",
            "IPAddress",
            "Lease",
            "Node",
            "Order",
            "Pod",
            "ReplicaSet",
            "ServiceL2Status");
    /** Fields that hold provenance, status, timestamps or random values. */
    private static final Set<String> VOLATILE_FIELDS = Set.of(
            "annotations",
            "caBundle",
            "clusterIP",
            "clusterIPs",
            "creationTimestamp",
            "encryptedData",
            "finalizers",
            "generation",
            "healthCheckNodePort",
            "managedFields",
            "nodePort",
            "ownerReferences",
            "resourceVersion",
            "status",
            "uid");
    /**
     * Resources that are skipped because kubectl prints a deprecation warning for them, which would corrupt the JSON
     * output.
     */
    private static final Set<String> DEPRECATED_RESOURCES = Set.of("componentstatuses", "endpoints");
    /** The suffix of this Secret's name is derived from its random key. */
    private static final Pattern SEALING_KEY_NAME = Pattern.compile("(sealed-secrets-key)-[0-9a-f]{8}");

    private ClusterObjectDump() {}

    /** Returns one line per object, sorted by kind, namespace and name. */
    static String of(Kubectl kubectl) throws IOException {
        kubectl.awaitCertificatesReady();
        String resources = kubectl.run("api-resources", "--verbs=list", "-o", "name")
                .lines()
                .filter(resource -> !DEPRECATED_RESOURCES.contains(resource))
                .collect(Collectors.joining(","));
        JsonNode objects = new ObjectMapper()
                .readTree(kubectl.run("get", resources, "-A", "-o", "json"))
                .get("items");
        return objects.valueStream()
                .filter(object -> !DERIVED_KINDS.contains(object.get("kind").asText()))
                .map(ClusterObjectDump::normalize)
                .sorted()
                .collect(Collectors.joining("\n"));
    }

    private static String normalize(JsonNode object) {
        String kind = object.get("kind").asText();
        String name = kind + " " + object.at("/metadata/namespace").asText() + "/"
                + object.at("/metadata/name").asText();
        if (kind.equals("Secret") || kind.equals("ConfigMap")) {
            // Private keys and certificates differ between builds, so only the names of the entries are compared.
            ((ObjectNode) object)
                    .put(
                            "data",
                            object.path("data").properties().stream()
                                    .map(Map.Entry::getKey)
                                    .sorted()
                                    .collect(Collectors.joining(",")));
        }
        removeVolatileFields(object);
        return SEALING_KEY_NAME.matcher(name + " " + object).replaceAll("$1");
    }

    private static void removeVolatileFields(JsonNode node) {
        if (node instanceof ObjectNode object) {
            object.remove(VOLATILE_FIELDS);
        }
        node.forEach(ClusterObjectDump::removeVolatileFields);
    }
}
