// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.nodes.ssh;

import dev.hearth.domain.message.EnumIds;
import dev.hearth.domain.problem.Problem;
import java.util.Optional;

/**
 * The result of the last attempt to connect to a node.
 *
 * @param problem present if and only if the attempt failed
 */
public record NodeConnectionStatus(State state, Optional<Problem> problem) {
    public static final NodeConnectionStatus UNTESTED = new NodeConnectionStatus(State.UNTESTED, Optional.empty());

    public static NodeConnectionStatus of(State state) {
        return new NodeConnectionStatus(state, Optional.empty());
    }

    public static NodeConnectionStatus failed(Problem problem) {
        return new NodeConnectionStatus(State.FAILED, Optional.of(problem));
    }

    /** The connection states. Untested, in progress and failed are distinct. */
    public enum State {
        UNTESTED,
        TESTING,
        /** The host key is waiting for the user's verification. */
        UNTRUSTED,
        CONNECTED,
        FAILED;

        /** Returns the ID used in text keys: {@code connection.<id>}. */
        public String id() {
            return EnumIds.of(this);
        }
    }
}
