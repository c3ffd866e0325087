// SPDX-License-Identifier: Apache-2.0
package dev.hearth.domain.storage;

import java.util.List;
import java.util.OptionalInt;

/**
 * One copy of a volume's data: a local directory, a Longhorn replica or a database instance.
 *
 * @param name the PersistentVolume, the Longhorn Replica, or the instance and its pod
 * @param primary whether this is the database instance that accepts writes
 * @param progress how much of a rebuild is done, in percent, if the storage reports it
 * @param localClaims the claims that hold this copy on the node's disk. An instance can have several, for example for
 *     its write-ahead log. A Longhorn replica has none, and neither has an instance on network storage.
 */
public record VolumeCopy(
        String name, String node, State state, boolean primary, OptionalInt progress, List<Claim> localClaims) {
    public VolumeCopy {
        localClaims = List.copyOf(localClaims);
    }

    /** A PersistentVolumeClaim in the volume's namespace, and the PersistentVolume that is bound to it. */
    public record Claim(String name, String persistentVolume) {}

    public enum State {
        /** Complete, and on a node that is Ready. */
        HEALTHY,
        /** Being filled from another copy. It cannot replace that copy yet. */
        REBUILDING,
        /** Its node is Ready, but its pod, process or disk is not. */
        NOT_READY,
        /** Its node is not Ready. The copy may return with the node. */
        OFFLINE,
        /** Unusable or gone, for example because its node was removed or reinstalled. */
        FAILED,
        UNKNOWN
    }

    /** Returns whether the copy's node is running, and the copy is expected to become healthy. */
    public boolean isStarting() {
        return state == State.REBUILDING || state == State.NOT_READY;
    }

    VolumeCopy asFailed() {
        return new VolumeCopy(name, node, State.FAILED, primary, progress, localClaims);
    }

    public boolean isHealthy() {
        return state == State.HEALTHY;
    }
}
