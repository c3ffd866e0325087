// SPDX-License-Identifier: Apache-2.0
package dev.hearth.adapter.storage;

import dev.hearth.adapter.YamlReadException;
import dev.hearth.adapter.YamlTextRepair;
import dev.hearth.adapter.YamlTree;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.DumperOptions.FlowStyle;
import org.yaml.snakeyaml.DumperOptions.ScalarStyle;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.NodeTuple;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;
import org.yaml.snakeyaml.nodes.Tag;

/** A kubeconfig (client-go's clientcmd/api/v1) as a YAML tree that preserves unknown content. */
final class KubeconfigTree {
    private static final String SKELETON = "apiVersion: v1\nkind: Config\n";
    private final MappingNode root;

    private KubeconfigTree(MappingNode root) {
        this.root = root;
    }

    static KubeconfigTree empty() {
        try {
            return parse(SKELETON);
        } catch (YamlReadException e) {
            throw new IllegalStateException(e);
        }
    }

    /**
     * Parses a kubeconfig. Empty text gives an empty kubeconfig.
     *
     * @throws YamlReadException if the text is not a YAML mapping, declares another kind, or has malformed lists
     */
    static KubeconfigTree parse(String text) throws YamlReadException {
        if (text.lines().allMatch(line -> line.isBlank() || line.strip().startsWith("#"))) {
            return parse(SKELETON + text);
        }
        KubeconfigTree tree = new KubeconfigTree(YamlTree.parseForEditing(YamlTextRepair.repairTabs(text)));
        String kind = scalarText(findValue(tree.root, "kind"));
        if (!kind.isEmpty() && !kind.equals("Config")) {
            throw new YamlReadException("kind", tree.root.getStartMark());
        }
        // A file with none of these keys is some other YAML, which must not be modified.
        boolean isKubeconfig = List.of("apiVersion", "kind", "clusters", "users", "contexts").stream()
                .anyMatch(key -> findValue(tree.root, key) != null);
        if (!isKubeconfig) {
            throw new YamlReadException("keys", tree.root.getStartMark());
        }
        for (String list : List.of("clusters", "users", "contexts")) {
            Node value = findValue(tree.root, list);
            boolean valid = value == null
                    || YamlTree.isNull(value)
                    || (value instanceof SequenceNode items
                            && items.getValue().stream().allMatch(MappingNode.class::isInstance));
            if (!valid) {
                throw new YamlReadException(list, tree.root.getStartMark());
            }
        }
        return tree;
    }

    /**
     * Returns whether the cluster, user and context called {@code name} are equivalent to the first ones in the source
     * kubeconfig.
     */
    boolean contains(String name, KubeconfigTree source) {
        MappingNode context = findEntry("contexts", name)
                .map(found -> section(found, "context"))
                .orElse(null);
        return context != null
                && scalarText(findValue(context, "cluster")).equals(name)
                && scalarText(findValue(context, "user")).equals(name)
                && hasSameValues("clusters", "cluster", name, source, List.of("server", "certificate-authority-data"))
                && hasSameValues(
                        "users", "user", name, source, List.of("client-certificate-data", "client-key-data", "token"));
    }

    /** Adds or replaces the cluster, user and context. Sets the current context only if there is none. */
    void put(String name, KubeconfigTree source) {
        put("clusters", name, "cluster", source.firstSection("clusters", "cluster"));
        put("users", name, "user", source.firstSection("users", "user"));
        // Reuse the existing context, because the user may have set a namespace in it.
        MappingNode context = findEntry("contexts", name)
                .map(found -> section(found, "context"))
                .orElseGet(KubeconfigTree::newMapping);
        set(context, "cluster", newScalar(name));
        set(context, "user", newScalar(name));
        put("contexts", name, "context", context);
        if (scalarText(findValue(root, "current-context")).isEmpty()) {
            set(root, "current-context", newScalar(name));
        }
    }

    String toYaml() {
        return YamlTree.toYaml(root);
    }

    private boolean hasSameValues(
            String list, String sectionKey, String name, KubeconfigTree source, List<String> keys) {
        MappingNode existingSection =
                findEntry(list, name).map(found -> section(found, sectionKey)).orElse(null);
        MappingNode sourceSection = source.firstSection(list, sectionKey);
        return existingSection != null
                && keys.stream()
                        .allMatch(key -> scalarText(findValue(existingSection, key))
                                .equals(scalarText(findValue(sourceSection, key))));
    }

    private void put(String list, String name, String sectionKey, MappingNode content) {
        Optional<MappingNode> existing = findEntry(list, name);
        if (existing.isPresent()) {
            set(existing.get(), sectionKey, content);
            return;
        }
        MappingNode entry = newMapping();
        set(entry, "name", newScalar(name));
        set(entry, sectionKey, content);
        Node items = findValue(root, list);
        List<Node> all = new ArrayList<>(items instanceof SequenceNode sequence ? sequence.getValue() : List.of());
        all.add(entry);
        set(root, list, new SequenceNode(Tag.SEQ, all, FlowStyle.BLOCK));
    }

    /** Returns the section of the list's first entry, whatever its name, or an empty mapping if there is none. */
    private MappingNode firstSection(String list, String sectionKey) {
        MappingNode found = findValue(root, list) instanceof SequenceNode items
                        && !items.getValue().isEmpty()
                ? section((MappingNode) items.getValue().getFirst(), sectionKey)
                : null;
        return found == null ? newMapping() : found;
    }

    private Optional<MappingNode> findEntry(String list, String name) {
        return findValue(root, list) instanceof SequenceNode items
                ? items.getValue().stream()
                        .map(MappingNode.class::cast)
                        .filter(item -> scalarText(findValue(item, "name")).equals(name))
                        .findFirst()
                : Optional.empty();
    }

    private static @Nullable MappingNode section(MappingNode entry, String key) {
        return findValue(entry, key) instanceof MappingNode mapping ? mapping : null;
    }

    private static @Nullable Node findValue(MappingNode mapping, String key) {
        return mapping.getValue().stream()
                .filter(tuple -> YamlTree.key(tuple).equals(key))
                .map(NodeTuple::getValueNode)
                .findFirst()
                .orElse(null);
    }

    private static String scalarText(@Nullable Node node) {
        return node instanceof ScalarNode scalar && !YamlTree.isNull(node) ? scalar.getValue() : "";
    }

    private static void set(MappingNode mapping, String key, Node value) {
        List<NodeTuple> tuples = new ArrayList<>(mapping.getValue());
        for (int i = 0; i < tuples.size(); i++) {
            if (YamlTree.key(tuples.get(i)).equals(key)) {
                tuples.set(i, new NodeTuple(tuples.get(i).getKeyNode(), value));
                mapping.setValue(tuples);
                return;
            }
        }
        tuples.add(new NodeTuple(newScalar(key), value));
        mapping.setValue(tuples);
    }

    private static MappingNode newMapping() {
        return new MappingNode(Tag.MAP, new ArrayList<>(), FlowStyle.BLOCK);
    }

    private static ScalarNode newScalar(String text) {
        return new ScalarNode(Tag.STR, text, null, null, ScalarStyle.PLAIN);
    }
}
