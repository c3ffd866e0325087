// SPDX-License-Identifier: Apache-2.0
package dev.hearth.adapter.storage;

import dev.hearth.adapter.YamlTree;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.yaml.snakeyaml.DumperOptions;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.NodeTuple;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.Tag;

/** Reads and replaces the top-level scalars of a YAML file, preserving everything else. */
final class YamlSettingsDocument {
    private final MappingNode root;

    private YamlSettingsDocument(MappingNode root) {
        this.root = root;
    }

    static YamlSettingsDocument of(MappingNode root) {
        return new YamlSettingsDocument(root);
    }

    static YamlSettingsDocument empty() {
        return new YamlSettingsDocument(new MappingNode(Tag.MAP, new ArrayList<>(), DumperOptions.FlowStyle.BLOCK));
    }

    /** Returns the value, or empty if the key is absent or is not a scalar. */
    Optional<String> get(String key) {
        return root.getValue().stream()
                .filter(tuple -> YamlTree.key(tuple).equals(key))
                .map(NodeTuple::getValueNode)
                .filter(node -> node instanceof ScalarNode && !YamlTree.isNull(node))
                .map(node -> ((ScalarNode) node).getValue())
                .findFirst();
    }

    /** @param value an empty string removes the key */
    void put(String key, String value) {
        List<NodeTuple> tuples = new ArrayList<>(root.getValue());
        int index = tuples.stream().map(YamlTree::key).toList().indexOf(key);
        if (value.isEmpty()) {
            tuples.removeIf(tuple -> YamlTree.key(tuple).equals(key));
        } else if (index < 0) {
            tuples.add(new NodeTuple(PlanFileWriter.scalar(key), PlanFileWriter.scalar(value)));
        } else if (!get(key).equals(Optional.of(value))) {
            tuples.set(index, new NodeTuple(tuples.get(index).getKeyNode(), PlanFileWriter.scalar(value)));
        }
        root.setValue(tuples);
    }

    String toYaml() {
        return YamlTree.toYaml(root);
    }
}
