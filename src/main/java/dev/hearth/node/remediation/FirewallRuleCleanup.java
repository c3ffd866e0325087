// SPDX-License-Identifier: Apache-2.0
package dev.hearth.node.remediation;

import dev.hearth.domain.cluster.NodeSpec;
import dev.hearth.node.ScriptOutput;
import java.util.List;

/**
 * Removes firewall rules that Hearth created and that are no longer needed. firewalld rules are kept, because they have
 * no comment that identifies their creator.
 */
public final class FirewallRuleCleanup {
    private FirewallRuleCleanup() {}

    /**
     * Finds Hearth's rules for a removed node.
     *
     * @param output a node's output for {@link dev.hearth.node.NodeCommands#probeRemediations}
     * @return the actions that delete the rules, in any order
     */
    public static List<RemediationStatus.Action> removeRulesFor(NodeSpec removedNode, ScriptOutput output) {
        return UfwRules.removeRulesFor(removedNode, output.all("fw.ufw"));
    }
}
