// SPDX-License-Identifier: Apache-2.0
package dev.hearth.adapter.kube;

import dev.hearth.port.NodeStatus;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeAddress;
import io.fabric8.kubernetes.api.model.NodeCondition;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;

/** Reads Hearth's terms out of the API's models. */
final class Statuses {
    private Statuses() {}

    static NodeStatus node(Node node) {
        return new NodeStatus(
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
