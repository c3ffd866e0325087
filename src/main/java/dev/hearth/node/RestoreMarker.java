// SPDX-License-Identifier: Apache-2.0
package dev.hearth.node;

import dev.hearth.domain.problem.ProblemException;
import java.time.Instant;
import java.util.Optional;

/**
 * The content of a marker file that each server keeps until an etcd snapshot restore has finished. It records whether
 * the server has the snapshot's data, no data, or unknown data because its reset was interrupted. Without the marker,
 * old and restored data could not be told apart.
 *
 * @param startedAt when the restore started, which distinguishes this marker from those left by an earlier restore of
 *     the same snapshot
 */
public record RestoreMarker(String snapshot, String state, String startedAt) {
    private static final String RESETTING = "resetting";
    private static final String RESTORED = "restored";
    private static final String CLEARED = "cleared";
    private static final String JOINABLE = "joinable";

    public static RestoreMarker start(String snapshot, Instant now) {
        return new RestoreMarker(snapshot, RESETTING, String.valueOf(now.getEpochSecond()));
    }

    static RestoreMarker parse(String text) {
        String[] fields = text.strip().split(" ", 3);
        return new RestoreMarker(fields[0], fields.length > 1 ? fields[1] : "", fields.length > 2 ? fields[2] : "");
    }

    public static Optional<RestoreMarker> readFrom(NodeClient client) throws ProblemException, InterruptedException {
        return client.readFile(K3sPaths.RESTORE_MARKER).map(RestoreMarker::parse);
    }

    /** Returns the marker for the server that is being restored while k3s resets it. */
    public RestoreMarker resetting() {
        return new RestoreMarker(snapshot, RESETTING, startedAt);
    }

    /** Returns the marker for the server that is being restored, once it has the snapshot's data. */
    public RestoreMarker restored() {
        return new RestoreMarker(snapshot, RESTORED, startedAt);
    }

    /** Returns the marker for the other servers once their data has been moved aside. */
    public RestoreMarker cleared() {
        return new RestoreMarker(snapshot, CLEARED, startedAt);
    }

    /** Returns the marker for a new machine once the old machines' Nodes are deleted, so that other nodes can join. */
    public RestoreMarker joinable() {
        return new RestoreMarker(snapshot, JOINABLE, startedAt);
    }

    public boolean isJoinable() {
        return state.equals(JOINABLE);
    }

    public boolean isRestored() {
        return state.equals(RESTORED);
    }

    public boolean isCleared() {
        return state.equals(CLEARED);
    }

    /** Returns the content of the marker file. */
    public String text() {
        return snapshot + " " + state + " " + startedAt;
    }
}
