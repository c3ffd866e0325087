// SPDX-License-Identifier: Apache-2.0
package dev.hearth.domain.cluster;

/**
 * The risks that the user accepts when removing a node.
 *
 * @param reducedFaultTolerance whether the cluster may tolerate fewer server failures afterwards
 * @param volumeLoss whether the volumes on the node's disk may be lost
 */
public record AcceptedRemovalRisks(boolean reducedFaultTolerance, boolean volumeLoss) {
    public static final AcceptedRemovalRisks NONE = new AcceptedRemovalRisks(false, false);
}
