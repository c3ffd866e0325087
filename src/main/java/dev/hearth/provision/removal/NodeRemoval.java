// SPDX-License-Identifier: Apache-2.0
package dev.hearth.provision.removal;

import dev.hearth.domain.cluster.AcceptedRisks;
import dev.hearth.domain.cluster.NodeSpec;

/**
 * A request to remove a node from its cluster.
 *
 * @param acceptedRisks the losses that the user has accepted
 * @param inventory the record that lists the node
 */
public record NodeRemoval(NodeSpec node, AcceptedRisks acceptedRisks, NodeInventory inventory) {}
