// SPDX-License-Identifier: Apache-2.0
package dev.hearth.adapter.storage;

import dev.hearth.domain.cluster.ClusterDraft;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.NodeTuple;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;

/**
 * Edits the node list in a plan file's YAML tree, so that comments and everything else the user wrote are preserved.
 */
final class PlanNodesEditor {
    private PlanNodesEditor() {}

    /**
     * Replaces the nodes and drops the accepted risks and remediations of removed nodes.
     *
     * @param draft supplies the nodes and the decisions about preflight findings, with file paths as they are written
     *     in the plan file; its other values are ignored
     * @return the edited text, or empty if it would not parse to the expected draft
     */
    static Optional<String> replaceNodes(String text, ClusterDraft draft) throws YamlReadException {
        ClusterDraft expected = PlanFileReader.read(YamlTree.parse(text))
                .draft()
                .withNodes(draft.nodes())
                .withDecisions(draft.decisions());
        MappingNode root = YamlTree.parse(text, true);
        Optional<SequenceNode> list = findList(root, "nodes");
        if (list.isEmpty()) {
            return Optional.empty();
        }
        List<Node> before = List.copyOf(list.get().getValue());
        List<Node> after = new ArrayList<>();
        for (ClusterDraft.Node node : draft.nodes()) {
            after.add(before.stream()
                    .filter(item -> nameOf(item).equals(node.name()))
                    .findFirst()
                    .orElseGet(() -> PlanFileWriter.node(node)));
        }
        list.get().getValue().clear();
        list.get().getValue().addAll(after);
        retainIds(root, "accepted", draft.decisions().accepted());
        retainIds(root, "remediate", draft.decisions().remediations());
        retainIds(root, PlanFileKeys.REMEDIATE_ALIAS, draft.decisions().remediations());
        String edited = YamlTree.toYaml(root);
        return PlanFileReader.read(YamlTree.parse(edited)).draft().equals(expected)
                ? Optional.of(edited)
                : Optional.empty();
    }

    private static void retainIds(MappingNode root, String key, Set<String> ids) {
        findList(root, key)
                .ifPresent(list -> list.getValue()
                        .removeIf(item -> item instanceof ScalarNode id
                                && !ids.contains(id.getValue().strip())));
    }

    private static Optional<SequenceNode> findList(MappingNode root, String key) {
        return root.getValue().stream()
                .filter(tuple -> YamlTree.key(tuple).equals(key))
                .map(NodeTuple::getValueNode)
                .filter(SequenceNode.class::isInstance)
                .map(SequenceNode.class::cast)
                .findFirst();
    }

    private static String nameOf(Node item) {
        return item instanceof MappingNode mapping
                ? mapping.getValue().stream()
                        .filter(tuple -> YamlTree.key(tuple).equals("name"))
                        .map(NodeTuple::getValueNode)
                        .filter(ScalarNode.class::isInstance)
                        .map(value -> ((ScalarNode) value).getValue())
                        .findFirst()
                        .orElse("")
                : "";
    }
}
