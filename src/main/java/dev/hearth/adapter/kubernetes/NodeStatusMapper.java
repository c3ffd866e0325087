// SPDX-License-Identifier: Apache-2.0
package dev.hearth.adapter.kubernetes;

import dev.hearth.domain.kubernetes.KubernetesNode;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeAddress;
import io.fabric8.kubernetes.api.model.NodeCondition;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;

/** Converts fabric8's Node model to Hearth's node status. */
final class NodeStatusMapper {
    private NodeStatusMapper() {}

    static KubernetesNode toNodeStatus(Node node) {
        return new KubernetesNode(
                node.getMetadata().getName(),
                node.getStatus().getConditions().stream()
                        .collect(Collectors.toMap(
                                NodeCondition::getType, NodeCondition::getStatus, (first, last) -> last)),
                node.getStatus().getAddresses().stream()
                        .filter(address -> "InternalIP".equals(address.getType()))
                        .map(NodeAddress::getAddress)
                        .toList(),
                node.getStatus().getNodeInfo() == null
                        ? ""
                        : Objects.requireNonNullElse(
                                node.getStatus().getNodeInfo().getKubeletVersion(), ""),
                Objects.requireNonNullElse(node.getMetadata().getLabels(), Map.of()));
    }
}
