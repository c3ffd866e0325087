// SPDX-License-Identifier: Apache-2.0
package dev.hearth.adapter.kubernetes;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLGenerator;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import dev.hearth.adapter.YamlReadException;
import dev.hearth.adapter.YamlTextRepair;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.domain.secret.Secret;
import dev.hearth.support.TextFile;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;

/**
 * The current context of a kubeconfig: a cluster with its CA, and a user with a client certificate and key, all
 * embedded in the file.
 */
final class KubeconfigFile {
    private static final YAMLMapper YAML = YAMLMapper.builder()
            .disable(YAMLGenerator.Feature.WRITE_DOC_START_MARKER)
            .disable(YAMLGenerator.Feature.SPLIT_LINES)
            .enable(YAMLGenerator.Feature.MINIMIZE_QUOTES)
            .build();
    /**
     * Keys that make kubectl run a command to authenticate. They would let the file's author run code on the
     * workstation.
     */
    private static final List<String> COMMAND_KEYS = List.of("exec", "auth-provider");

    private final ObjectNode cluster;
    private final ObjectNode user;

    private KubeconfigFile(ObjectNode cluster, ObjectNode user) {
        this.cluster = cluster;
        this.user = user;
    }

    /**
     * @throws ProblemException KUBECONFIG_UNREADABLE, which names the missing entry but quotes nothing from the file
     */
    static KubeconfigFile read(Secret kubeconfig) throws ProblemException {
        JsonNode root = parse(kubeconfig);
        JsonNode context = findNamedEntry(
                        root, "contexts", root.path("current-context").asText(""))
                .path("context");
        KubeconfigFile file = new KubeconfigFile(
                requireObject(
                        findNamedEntry(root, "clusters", context.path("cluster").asText("")), "cluster"),
                requireObject(findNamedEntry(root, "users", context.path("user").asText("")), "user"));
        for (String commandKey : COMMAND_KEYS) {
            if (file.user.has(commandKey)) {
                throw unreadable(commandKey + " in users");
            }
        }
        for (String key : new String[] {"client-certificate-data", "client-key-data"}) {
            requireText(file.user, key);
        }
        file.ca();
        return file;
    }

    String server() throws ProblemException {
        return requireText(cluster, "server");
    }

    /** Returns the CA as Base64-encoded PEM, as it appears in the file. */
    String ca() throws ProblemException {
        return requireText(cluster, "certificate-authority-data");
    }

    String clientCertificate() throws ProblemException {
        return requireText(user, "client-certificate-data");
    }

    String clientKey() throws ProblemException {
        return requireText(user, "client-key-data");
    }

    /**
     * Returns a kubeconfig with the given server and name, and the original's CA, client certificate and key. Other
     * settings are dropped, because they could make kubectl send local files to a proxy that the file's author chose.
     */
    Secret rewrite(String server, String name) throws ProblemException {
        ObjectNode root = YAML.createObjectNode().put("apiVersion", "v1").put("kind", "Config");
        addNamedEntry(root.putArray("clusters"), name)
                .putObject("cluster")
                .put("certificate-authority-data", ca())
                .put("server", server);
        addNamedEntry(root.putArray("contexts"), name)
                .putObject("context")
                .put("cluster", name)
                .put("user", name);
        root.put("current-context", name).putObject("preferences");
        addNamedEntry(root.putArray("users"), name)
                .putObject("user")
                .put("client-certificate-data", clientCertificate())
                .put("client-key-data", clientKey());
        return serialize(root);
    }

    private static Secret serialize(ObjectNode root) throws ProblemException {
        try {
            return Secret.of(YAML.writeValueAsBytes(root));
        } catch (JsonProcessingException e) {
            throw unreadable("it cannot be written again");
        }
    }

    static SequencedMap<String, Secret> splitByContext(Secret kubeconfig) throws ProblemException {
        SequencedMap<String, Secret> all = new LinkedHashMap<>();
        if (parse(kubeconfig) instanceof ObjectNode root) {
            String current = root.path("current-context").asText("");
            for (JsonNode context : root.path("contexts")) {
                String name = context.path("name").asText("");
                if (name.equals(current)) {
                    all.putFirst(name, kubeconfig);
                } else {
                    all.put(name, serialize(root.put("current-context", name)));
                }
            }
        }
        return all;
    }

    private static ObjectNode addNamedEntry(ArrayNode list, String name) {
        return list.addObject().put("name", name);
    }

    private static JsonNode parse(Secret kubeconfig) throws ProblemException {
        try {
            return YAML.readTree(YamlTextRepair.repairAndExpand(
                    TextFile.decode(kubeconfig.reveal()).text()));
        } catch (YamlReadException e) {
            // Omit the exception and its message. YAML errors quote the offending line, which may contain the key.
            throw unreadable("not a YAML mapping"
                    + e.line().map(line -> " at line " + line).orElse(""));
        } catch (JsonProcessingException e) {
            throw unreadable(
                    e.getLocation() == null
                            ? "not YAML"
                            : "not YAML at line " + e.getLocation().getLineNr());
        }
    }

    private static JsonNode findNamedEntry(JsonNode root, String list, String name) throws ProblemException {
        for (JsonNode entry : root.path(list)) {
            if (entry.path("name").asText("").equals(name)) {
                return entry;
            }
        }
        throw unreadable("no entry of the current context in " + list);
    }

    private static ObjectNode requireObject(JsonNode entry, String key) throws ProblemException {
        if (entry.path(key) instanceof ObjectNode object) {
            return object;
        }
        throw unreadable("no " + key);
    }

    private static String requireText(JsonNode node, String key) throws ProblemException {
        String value = node.path(key).asText("");
        if (value.isEmpty()) {
            throw unreadable("no " + key);
        }
        return value;
    }

    static ProblemException unreadable(String detail) {
        return Problem.blocking(ProblemCode.KUBECONFIG_UNREADABLE, Map.of("file", "kubeconfig"))
                .withDetail(detail)
                .asException();
    }
}
