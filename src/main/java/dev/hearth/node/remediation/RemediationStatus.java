// SPDX-License-Identifier: Apache-2.0
package dev.hearth.node.remediation;

import dev.hearth.domain.message.LocalizableMessage;
import dev.hearth.domain.problem.Problem;
import dev.hearth.port.RemoteCommand;
import java.util.List;

/**
 * The status of a remediation, an automatic fix for a preflight finding, on a node. Evidence and reasons are short
 * facts rather than sentences.
 */
public sealed interface RemediationStatus {
    /** There is nothing to do. */
    record NotNeeded(LocalizableMessage evidence) implements RemediationStatus {}

    /** @param actions the actions that apply it, in order; never empty */
    record Needed(LocalizableMessage reason, List<Action> actions) implements RemediationStatus {
        public Needed {
            actions = List.copyOf(actions);
        }

        /** Returns a readable description of each command that would run or file that would be written. */
        public List<String> descriptions() {
            return actions.stream().map(Action::description).toList();
        }
    }

    /**
     * The remediation was applied but has not taken effect yet.
     *
     * @param suspectedCause the problem to report if it never does
     */
    record Pending(LocalizableMessage reason, Problem suspectedCause) implements RemediationStatus {}

    /** Hearth cannot fix the issue. */
    record Unsupported(Problem problem) implements RemediationStatus {}

    /**
     * One action of a remediation.
     *
     * @param description the command, or what is written to which file
     */
    record Action(RemoteCommand command, String description) {
        /** Returns an action that is described by its command line. */
        static Action of(RemoteCommand command) {
            return new Action(command, String.join(" ", command.argv()));
        }
    }
}
