// SPDX-License-Identifier: Apache-2.0
package dev.hearth.domain.storage;

import dev.hearth.domain.kubernetes.ObjectRef;
import java.util.List;

/**
 * One piece of the user's data with all its copies. A CloudNativePG database is one volume, whose copies are its
 * instances.
 *
 * @param namespace empty if no claim uses the volume
 * @param name the claim or the database; the volume's own name if it has no claim
 * @param source the Longhorn Volume, the CloudNativePG Cluster, the PersistentVolume, or the workload that declares the
 *     volume
 * @param size as a Kubernetes quantity, such as {@code 5Gi}; empty if unknown
 * @param location the NFS server or the host path; for the other kinds, the storage class
 * @param desiredCopies 0 if the copies are unknown, because they could not be read or are not kept on the nodes
 * @param attached false for a detached Longhorn volume and a hibernated database, whose missing copies are not rebuilt
 */
public record DataVolume(
        String namespace,
        String name,
        Kind kind,
        ObjectRef source,
        String size,
        String location,
        int desiredCopies,
        boolean attached,
        List<VolumeCopy> copies,
        LastBackup lastBackup) {
    public DataVolume {
        copies = List.copyOf(copies);
    }

    public enum Kind {
        /** One node's disk. The data is in no etcd snapshot and is lost with that node. */
        LOCAL,
        LONGHORN,
        POSTGRESQL,
        NFS,
        /** A directory on whichever node runs the pod. */
        HOST_PATH,
        /** A CSI driver that Hearth does not know. */
        OTHER
    }

    /** What the loss of one node would do to the data, from the worst case to the best. */
    public enum Redundancy {
        NO_HEALTHY_COPY,
        ONE_NODE,
        UNKNOWN,
        /** Healthy copies exist on several nodes. */
        SURVIVES_NODE_LOSS
    }

    /** Creates a volume whose copies and backups Hearth cannot see. */
    public static DataVolume withUnknownCopies(
            String namespace, String name, Kind kind, ObjectRef source, String size, String location) {
        return new DataVolume(namespace, name, kind, source, size, location, 0, true, List.of(), LastBackup.UNKNOWN);
    }

    /** Returns this volume with those of the given copies that belong to it marked as failed. */
    public DataVolume withFailed(List<VolumeCopy> failed) {
        List<VolumeCopy> marked = copies.stream()
                .map(copy -> failed.contains(copy) ? copy.asFailed() : copy)
                .toList();
        return new DataVolume(
                namespace, name, kind, source, size, location, desiredCopies, attached, marked, lastBackup);
    }

    /** Returns namespace/name. */
    public String title() {
        return namespace.isEmpty() ? name : namespace + "/" + name;
    }

    public boolean areCopiesKnown() {
        return desiredCopies > 0;
    }

    /** Returns the nodes that have a healthy copy, each once. */
    public List<String> healthyNodes() {
        return copies.stream()
                .filter(VolumeCopy::isHealthy)
                .map(VolumeCopy::node)
                .distinct()
                .sorted()
                .toList();
    }

    public boolean isRebuilding() {
        return copies.stream().anyMatch(copy -> copy.state() == VolumeCopy.State.REBUILDING);
    }

    /** Returns whether the volume is known to have as many healthy copies as it should. */
    public boolean hasAllCopies() {
        return areCopiesKnown() && copies.stream().filter(VolumeCopy::isHealthy).count() >= desiredCopies;
    }

    /**
     * Returns whether this is a database whose instances keep their data on Longhorn or other network storage. Those
     * claims are volumes of their own, and an instance can move to another node with its claim.
     */
    public boolean isOnOtherVolumes() {
        return kind == Kind.POSTGRESQL
                && copies.stream().allMatch(copy -> copy.localClaims().isEmpty());
    }

    /** It is unknown for NFS too, because the server may itself run on a node. */
    public Redundancy redundancy() {
        int nodes = healthyNodes().size();
        if (nodes > 1) {
            return Redundancy.SURVIVES_NODE_LOSS;
        }
        if (!areCopiesKnown() || isOnOtherVolumes()) {
            return Redundancy.UNKNOWN;
        }
        return nodes == 1 ? Redundancy.ONE_NODE : Redundancy.NO_HEALTHY_COPY;
    }
}
