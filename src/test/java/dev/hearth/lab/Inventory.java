// SPDX-License-Identifier: Apache-2.0
package dev.hearth.lab;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * Every object of a cluster with what somebody wants of it: neither what became of it, nor what is another one each
 * time.
 */
final class Inventory {
    /** What controllers make of other objects, as often as they like. */
    private static final Set<String> MADE = Set.of(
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
    /** By whom and when it was made, what became of it, and what is drawn by lot or by the clock. */
    private static final Set<String> FLEETING = Set.of(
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

    /** It is called after its key. */
    private static final Pattern LOT = Pattern.compile("(sealed-secrets-key)-[0-9a-f]{8}");

    private Inventory() {}

    /** By kind, namespace and name. */
    static Map<String, String> of(Path kubeconfig) throws IOException {
        // These two are about to go, of which kubectl warns in the middle of what it says.
        List<String> kinds = Lab.kubectl(kubeconfig, "api-resources", "--verbs=list", "-o", "name")
                .lines()
                .filter(kind -> !Set.of("componentstatuses", "endpoints").contains(kind))
                .toList();
        return of(new ObjectMapper()
                .readTree(Lab.kubectl(kubeconfig, "get", String.join(",", kinds), "-A", "-o", "json")));
    }

    static Map<String, String> of(JsonNode list) {
        Map<String, String> found = new TreeMap<>();
        for (JsonNode object : list.get("items")) {
            String kind = object.get("kind").asText();
            if (!MADE.contains(kind)) {
                String name = kind + " " + object.at("/metadata/namespace").asText() + "/"
                        + object.at("/metadata/name").asText();
                if (kind.equals("Secret") || kind.equals("ConfigMap")) {
                    // Keys and certificates are never the same; that there is one is.
                    ((ObjectNode) object)
                            .putPOJO(
                                    "data",
                                    String.valueOf(List.copyOf(object.path("data").properties().stream()
                                            .map(Map.Entry::getKey)
                                            .sorted()
                                            .toList())));
                }
                lasting(object);
                found.put(name, LOT.matcher(name + " " + object).replaceAll("$1"));
            }
        }
        return found;
    }

    private static void lasting(JsonNode node) {
        if (node instanceof ObjectNode object) {
            object.remove(FLEETING);
        }
        for (Iterator<JsonNode> parts = node.iterator(); parts.hasNext(); ) {
            lasting(parts.next());
        }
    }
}
