// SPDX-License-Identifier: Apache-2.0
package dev.hearth.provision.removal;

import dev.hearth.domain.problem.ProblemException;

/** The record of a cluster's nodes: the plan file and Hearth's stored copy of it. */
public interface NodeInventory {
    /** Returns the path to show to the user. */
    String location();

    boolean containsNode(String node) throws ProblemException;

    /**
     * Rewrites the record without the node and keeps everything else.
     *
     * @return whether the user's comments were preserved
     */
    boolean removeNode(String node) throws ProblemException;
}
