// SPDX-License-Identifier: Apache-2.0
package dev.hearth.adapter.storage;

import dev.hearth.adapter.YamlReadException;
import dev.hearth.adapter.YamlTree;
import java.util.HashMap;
import java.util.Map;
import org.yaml.snakeyaml.DumperOptions.FlowStyle;
import org.yaml.snakeyaml.events.AliasEvent;
import org.yaml.snakeyaml.nodes.CollectionNode;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.NodeTuple;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;

/**
 * A YAML document for editing, in which each alias is replaced by a placeholder scalar. SnakeYAML would otherwise drop
 * the comments next to an alias.
 */
final class MaskedAliases {
    private static final String PLACEHOLDER = "hearth-alias.";

    private final MappingNode root;
    private final Map<String, Node> anchors = new HashMap<>();

    MaskedAliases(String text) throws YamlReadException {
        StringBuilder masked = new StringBuilder(text);
        for (AliasEvent alias : YamlTree.findAliases(text).reversed()) {
            int start = text.offsetByCodePoints(0, alias.getStartMark().getIndex());
            masked.replace(start, start + 1, PLACEHOLDER);
        }
        root = YamlTree.compose(masked.toString(), true);
        walk(root, anchors);
    }

    MappingNode root() {
        return root;
    }

    /** Prints the document. If an edit removed an anchor that is still used, its value moves to the first alias. */
    String toYaml() {
        return YamlTree.toYaml(walk(root, new HashMap<>())).replace(PLACEHOLDER, "*");
    }

    /** Records the anchors in document order, and replaces each placeholder whose anchor has not been seen. */
    private Node walk(Node node, Map<String, Node> seen) {
        if (node instanceof ScalarNode scalar && scalar.getValue().startsWith(PLACEHOLDER)) {
            String name = scalar.getValue().substring(PLACEHOLDER.length());
            Node removed = anchors.get(name);
            if (seen.containsKey(name) || removed == null) {
                return node;
            }
            // SnakeYAML prints an inline comment only after a scalar or a flow collection.
            if (!(removed instanceof CollectionNode<?> collection) || collection.getFlowStyle() == FlowStyle.FLOW) {
                removed.setInLineComments(node.getInLineComments());
            }
            return walk(removed, seen);
        }
        if (node.getAnchor() != null) {
            seen.put(node.getAnchor(), node);
        }
        if (node instanceof SequenceNode list) {
            list.getValue().replaceAll(item -> walk(item, seen));
        } else if (node instanceof MappingNode mapping) {
            mapping.getValue().replaceAll(tuple -> new NodeTuple(tuple.getKeyNode(), walk(tuple.getValueNode(), seen)));
        }
        return node;
    }
}
