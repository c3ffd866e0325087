// SPDX-License-Identifier: Apache-2.0
package dev.hearth.practice;

import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import java.util.Set;

/** What can be made to go wrong; switching it off again is the mending. */
public enum Fault {
    /** Another device on the LAN has the planned VIP. */
    VIP_TAKEN,
    /** The last node loses power while it joins, and so does any that is restarted; mended, it boots again. */
    NODE_DIES,
    /** The second node has another sudo password than the one that Hearth knows. */
    WRONG_SUDO_PASSWORD,
    /** What is downloaded is not what its checksum says. */
    CORRUPT_DOWNLOAD,
    /** The second node takes two minutes longer to join. */
    SLOW_JOIN,
    /** The DNS credential may list and read, but not change. */
    DNS_KEY_READ_ONLY,
    /** The home's resolver answers for the domain by itself and knows none of its records. */
    SPLIT_HORIZON,
    /** The disk of the desktop is full where the recovery kit goes. */
    KIT_UNWRITABLE,
    /** The keychain of the desktop is locked, and nobody unlocks it. */
    KEYCHAIN_LOCKED,
    /** Let's Encrypt has given five certificates for the same names this week. */
    ACME_RATE_LIMIT,
    /** What answers in the place of cert-manager's webhook is something else. */
    WRONG_WEBHOOK,
    /** Docker Hub hands out no more images for now. */
    REGISTRY_LIMIT,
    /** The Git host shows another key than the one that was pinned. */
    GIT_HOST_KEY_CHANGED,
    /** The second node's clock is seven minutes behind, and nobody synchronises it. */
    CLOCK_OFF,
    /** The second node's firewall closes the port by which pods on different nodes reach each other. */
    FIREWALL_8472,
    /** The second node is a Raspberry Pi whose kernel does not account for memory. */
    NO_MEMORY_CGROUP,
    /** The second node still has the planned VIP, of an earlier cluster. Only before there is a cluster. */
    OLD_VIP,
    /**
     * Somebody took the VIP out of the servers' configuration and had their certificate made anew. Only of a cluster
     * that stands.
     */
    SAN_MISSING,
    /**
     * Somebody switched k3s's own load balancer on at the second node, in a file of their own. Only of a cluster that
     * stands.
     */
    SERVICE_LB_ON,
    /**
     * Somebody deleted the sealing keys of Sealed Secrets, and the recovery kit is somewhere else; mended, it is back.
     * Only of a cluster that stands.
     */
    SEALING_KEY_LOST,
    /** Nobody has started k3s for ten months, and its own certificates end soon. Only of a cluster that stands. */
    CERTIFICATES_OLD;

    /** Whether a problem that came up since it began may be this one. */
    public boolean named(Problem problem) {
        return names().isEmpty() || names().contains(problem.code());
    }

    /** By which Hearth tells of it; none where that depends on what it meets. */
    private Set<ProblemCode> names() {
        return switch (this) {
            case VIP_TAKEN -> Set.of(ProblemCode.PREFLIGHT_VIP_TAKEN, ProblemCode.VIP_TAKEN);
            case WRONG_SUDO_PASSWORD -> Set.of(ProblemCode.SUDO_PASSWORD_WRONG);
            case CORRUPT_DOWNLOAD -> Set.of(ProblemCode.DOWNLOAD_CORRUPT);
            case DNS_KEY_READ_ONLY -> Set.of(ProblemCode.DNS_CREDENTIAL_FORBIDDEN);
            case SPLIT_HORIZON -> Set.of(ProblemCode.DNS_SPLIT_HORIZON);
            case KIT_UNWRITABLE -> Set.of(ProblemCode.KIT_UNWRITABLE);
            case KEYCHAIN_LOCKED -> Set.of(ProblemCode.KEYCHAIN_SILENT);
            case ACME_RATE_LIMIT -> Set.of(ProblemCode.ACME_RATE_LIMITED);
            case REGISTRY_LIMIT -> Set.of(ProblemCode.IMAGE_RATE_LIMITED);
            case GIT_HOST_KEY_CHANGED -> Set.of(ProblemCode.GIT_HOST_KEY_CHANGED);
            case CLOCK_OFF ->
                Set.of(ProblemCode.PREFLIGHT_CLOCK, ProblemCode.PREFLIGHT_TIME_SYNC, ProblemCode.K3S_CLOCK_WRONG);
            case FIREWALL_8472 ->
                Set.of(ProblemCode.PREFLIGHT_FIREWALL, ProblemCode.PREFLIGHT_MESH_PORTS, ProblemCode.WEBHOOK_SILENT);
            case NO_MEMORY_CGROUP -> Set.of(ProblemCode.PREFLIGHT_CGROUP, ProblemCode.K3S_NO_MEMORY_CGROUP);
            case OLD_VIP ->
                Set.of(ProblemCode.PREFLIGHT_OLD_VIP, ProblemCode.PREFLIGHT_VIP_TAKEN, ProblemCode.VIP_TAKEN);
            case NODE_DIES, SLOW_JOIN, WRONG_WEBHOOK, SAN_MISSING, SERVICE_LB_ON, SEALING_KEY_LOST, CERTIFICATES_OLD ->
                Set.of();
        };
    }

    /** Whether somebody else has the shared address. */
    boolean holdsAddress() {
        return this == VIP_TAKEN || this == OLD_VIP;
    }

    /** Whether it is something that is done to a cluster, which must be there. */
    public boolean needsCluster() {
        return this == SAN_MISSING || this == SERVICE_LB_ON || this == SEALING_KEY_LOST || this == CERTIFICATES_OLD;
    }
}
