// SPDX-License-Identifier: Apache-2.0
package dev.hearth.node;

import dev.hearth.domain.problem.ProblemException;
import java.time.Instant;
import java.util.Optional;

/**
 * What a server keeps of a restore until it has ended: its data is the snapshot's, or none, or nobody knows because its
 * reset was cut short. Without it nothing would tell a server's old data from its new.
 *
 * @param begun when the restore began: an earlier one to the same snapshot may have left marks, which say nothing of
 *     this one
 */
public record RestoreMark(String snapshot, String state, String begun) {
    private static final String RESETTING = "resetting";
    private static final String RESTORED = "restored";
    private static final String CLEARED = "cleared";

    public static RestoreMark begins(String snapshot, Instant now) {
        return new RestoreMark(snapshot, RESETTING, String.valueOf(now.getEpochSecond()));
    }

    static RestoreMark parse(String text) {
        String[] words = text.strip().split(" ", 3);
        return new RestoreMark(words[0], words.length > 1 ? words[1] : "", words.length > 2 ? words[2] : "");
    }

    public static Optional<RestoreMark> on(NodeShell shell) throws ProblemException, InterruptedException {
        return shell.read(K3sPaths.RESTORE).map(RestoreMark::parse);
    }

    /** Of the server that the cluster is restored on, while k3s is at it. */
    public RestoreMark resetting() {
        return new RestoreMark(snapshot, RESETTING, begun);
    }

    /** Of the same server, when it has the snapshot. */
    public RestoreMark restored() {
        return new RestoreMark(snapshot, RESTORED, begun);
    }

    /** Of the other servers in the same restore, when their data is put aside. */
    public RestoreMark cleared() {
        return new RestoreMark(snapshot, CLEARED, begun);
    }

    public boolean isRestored() {
        return state.equals(RESTORED);
    }

    public boolean isCleared() {
        return state.equals(CLEARED);
    }

    /** As the server keeps it. */
    public String text() {
        return snapshot + " " + state + " " + begun;
    }
}
