// SPDX-License-Identifier: Apache-2.0
package dev.hearth.domain.problem;

import java.util.Locale;

/**
 * All problem types. The texts of each are in the {@code problems} bundle under {@code problem.<id>.*}. A test fails if
 * title, found or fix is missing; required and why are optional. The comment on each constant lists its arguments.
 */
public enum ProblemCode {
    // UI startup. Arguments: display; found.
    NO_DISPLAY,
    NO_TOOLKIT,

    // Drafts and plan files. Each problem is attached to its field.
    /** field */
    FIELD_EMPTY,
    /** found, required */
    FIELD_INVALID,
    /** found, suggestion */
    SUBNET_HOST_BITS,
    /** found */
    SUBNET_SIZE,
    SUBNET_PUBLIC,
    MIRROR_UNPROTECTED,
    /** code (id of a ConflictCode), owner (the owner of the field), other, addresses */
    ADDRESS_CONFLICT,
    /** found, other */
    NODE_NAME_TWICE,
    NODE_HOST_TWICE,
    /** servers, tolerated, majority */
    NO_SERVER,
    FEW_SERVERS,
    MANY_SERVERS,
    EVEN_SERVERS,
    /** nodes */
    HIGH_AVAILABILITY_NODES,
    RESTART_UNCONFIRMED,
    CHECKS_OPEN,
    /** found */
    SERVICE_NAME_TAKEN,
    SERVICE_ADDRESS_OURS,
    /** found, allowed, suggestion, line, column */
    KEY_UNKNOWN,
    /** found, required, line, column */
    TYPE_WRONG,
    /** file, found, place (file:line:column, as far as known), line, column */
    PLAN_FILE_UNREADABLE,
    /** file, place, line, column; never the content at that position */
    SECRETS_FILE_UNREADABLE,
    /** file, found, required */
    SECRETS_FILE_EXPOSED,
    /** Problems with the operating system's keychain. */
    KEYCHAIN_MISSING,
    KEYCHAIN_SILENT,

    // SSH. All have a node or host argument.
    /** host, port */
    SSH_UNREACHABLE,
    SSH_REFUSED,
    /** host */
    SSH_NAME_UNKNOWN,
    /** host, port, found */
    SSH_NOT_SSH,
    /** host, fingerprint, type */
    SSH_HOST_KEY_UNKNOWN,
    /** host, pinned, found, file (that contains the pinned key) */
    SSH_HOST_KEY_CHANGED,
    /** host, user, tried, offered */
    SSH_AUTH_FAILED,
    /** path */
    SSH_CONFIG_UNREADABLE,
    SSH_KEY_UNREADABLE,
    SSH_PASSPHRASE_MISSING,
    SSH_PASSPHRASE_WRONG,
    /** path, found (permissions as ls shows them) */
    SSH_KEY_EXPOSED,
    SSH_AGENT_MISSING,
    /** agent */
    SSH_AGENT_EMPTY,
    /** host, user, keys */
    SSH_TOO_MANY_KEYS,
    /** host, kind, offered */
    SSH_NO_COMMON_ALGORITHM,
    /** host, port, jump */
    SSH_JUMP_REFUSED,
    /** host, user */
    SSH_CHANNEL_REFUSED,
    SSH_NO_SHELL,
    SSH_PASSWORD_MISSING,
    /** host */
    SSH_CONNECTION_LOST,
    /** host, command, seconds */
    COMMAND_TIMEOUT,
    /** host, command, code */
    COMMAND_FAILED,
    /** host, user */
    SUDO_PASSWORD_WRONG,
    SUDO_PASSWORD_MISSING,
    SUDO_NOT_ALLOWED,
    SUDO_NEEDS_TERMINAL,
    SUDO_MISSING,
    /** host, path */
    UPLOAD_CORRUPT,
    /** path */
    UPLOAD_SOURCE_UNREADABLE,
    UPLOAD_SOURCE_DAMAGED,
    /** host, path, needed, free */
    DISK_FULL,
    /** host, command; the command's output is in the detail */
    NODE_DISK_FULL,

    // Nodes. All have a node argument.
    /** node, found */
    SURVEY_UNREADABLE,
    /** node, address, found */
    NODE_ADDRESS_MISSING,
    /** node, found */
    NODE_FOREIGN_K3S,
    SERVER_BEGAN_ANEW,
    /** found (which servers belong to which cluster) */
    SERVERS_DIVIDED,
    /** node, found. These concern adopted nodes, which Hearth does not change. */
    ADOPTED_NODE_AWAY,
    ADOPTED_NODE_STAYS,
    /** node, found, required */
    ADOPTED_OTHER_VERSION,
    ADOPT_OTHER_NAME,
    NODE_CHANGED,
    SERVERS_MOVED,
    /** host, found */
    ADOPT_NO_SERVER,
    /** node, address (the node's own IP, which is also the API address) */
    ADOPT_NO_VIP,
    API_AT_NODE,
    API_NODE_SILENT,
    DRILL_NO_VIP,
    /** node */
    ADOPT_NO_ETCD,
    /** path */
    FILE_EXISTS,
    /** nodes */
    EXPORT_ADOPTED,
    EXPORT_MENDS,
    ADOPTED_UNSAID,
    /** file, found */
    ADOPT_KUBECONFIG,
    /** node, path */
    NODE_FILE_FOREIGN,
    K3S_NO_MEMORY_CGROUP,
    K3S_NO_KMSG,
    K3S_CLOCK_WRONG,
    K3S_SAN_MISSING,
    K3S_TOKEN_OF_OTHER_CLUSTER,
    K3S_NODE_NAME_TAKEN,
    K3S_NODE_PASSWORD_REJECTED,
    K3S_FLAGS_DIFFER,
    K3S_TOKEN_CHANGED,
    K3S_MEMBER_REMOVED,
    K3S_NOT_MEMBER,
    K3S_PORT_TAKEN,
    K3S_DISK_FULL,
    K3S_FILE_SYSTEM,
    /** node, place (file and line, or unit), found. A setting not made by Hearth conflicts with the plan. */
    K3S_SETTING_FOREIGN,
    /**
     * place (file and node), until. An internal k3s certificate has expired, so the cluster rejects clients that
     * present it.
     */
    K3S_CERTIFICATE_ENDED,
    /** node, others (members that are down), members, majority */
    RESTART_LOSES_QUORUM,
    /**
     * CLUSTER_NOT_BEGUN: nodes (the planned servers, none of which runs a cluster). QUORUM_LOST: nodes (the missing
     * servers), up, servers, majority.
     */
    CLUSTER_NOT_BEGUN,
    QUORUM_LOST,
    /** name, found (some existing snapshots); nodes (servers that could not be queried) */
    SNAPSHOT_NOT_FOUND,
    SNAPSHOT_SERVERS_AWAY,
    /** node, name (of the snapshot) */
    SNAPSHOT_REFUSED,
    RESTORE_UNFINISHED,
    /** node, found, required (k3s versions) */
    K3S_OTHER_MINOR,
    K3S_DOWNGRADE,
    /** vip, mac */
    VIP_TAKEN,
    /** address, mac */
    POOL_ADDRESS_TAKEN,
    /** The first server cannot be probed, and no other planned server runs the cluster. */
    CLUSTER_NOT_FOUND,
    /** vip, found */
    VIP_OTHER_CERTIFICATE,
    /** object */
    OBJECT_FOREIGN,
    AUTHORITY_ABSENT,

    // Preflight. All have the arguments node, found and required.
    PREFLIGHT_ADDRESS,
    PREFLIGHT_ADDRESS_DYNAMIC,
    PREFLIGHT_ADDRESS_IN_DHCP,
    PREFLIGHT_ADDRESS_TWICE,
    PREFLIGHT_APPARMOR,
    PREFLIGHT_ARCH,
    PREFLIGHT_CGROUP,
    PREFLIGHT_CLOCK,
    PREFLIGHT_CLUSTER_NETWORK,
    PREFLIGHT_CONTAINER,
    PREFLIGHT_CPU,
    PREFLIGHT_DESKTOP_CLOCK,
    PREFLIGHT_DESKTOP_WAY,
    PREFLIGHT_DISK,
    PREFLIGHT_DISK_MEDIA,
    PREFLIGHT_DISK_SLOW,
    PREFLIGHT_DNS_LOOPBACK,
    PREFLIGHT_DNS_WILDCARD,
    PREFLIGHT_DOCKER,
    PREFLIGHT_FILE_SYSTEM,
    PREFLIGHT_FIREWALL,
    PREFLIGHT_FIREWALL_BY_HAND,
    PREFLIGHT_FOREIGN_K3S,
    PREFLIGHT_HOSTNAME_SHAPE,
    PREFLIGHT_HOSTNAME_TWICE,
    PREFLIGHT_INIT,
    PREFLIGHT_INODES,
    PREFLIGHT_INTERFACE,
    PREFLIGHT_IPTABLES,
    PREFLIGHT_IPTABLES_MIX,
    PREFLIGHT_KERNEL_OLD,
    PREFLIGHT_KERNEL_OPTIONS,
    PREFLIGHT_LAN_TWICE,
    PREFLIGHT_LEASE_OUTSIDE,
    PREFLIGHT_LID,
    PREFLIGHT_LINK_SLOW,
    PREFLIGHT_MACHINE_ID_TWICE,
    PREFLIGHT_MAC_TWICE,
    PREFLIGHT_MANY_ROUTES,
    PREFLIGHT_MEMORY,
    PREFLIGHT_MESH,
    PREFLIGHT_MESH_PORTS,
    PREFLIGHT_MODULES,
    PREFLIGHT_MTU,
    PREFLIGHT_MTU_PATH,
    PREFLIGHT_NM_CLOUD,
    PREFLIGHT_NM_MANAGES,
    PREFLIGHT_NOT_LINUX,
    PREFLIGHT_NO_DNS,
    PREFLIGHT_NO_ROUTE,
    PREFLIGHT_OLD_NETWORK,
    PREFLIGHT_OLD_NODE_PASSWORD,
    PREFLIGHT_OLD_VIP,
    PREFLIGHT_OS_UNKNOWN,
    PREFLIGHT_OTHER_INTERFACES,
    PREFLIGHT_OTHER_KUBERNETES,
    PREFLIGHT_OUTSIDE,
    PREFLIGHT_PACKAGES_BUSY,
    PREFLIGHT_POOL_TAKEN,
    PREFLIGHT_PORTS,
    PREFLIGHT_PRODUCT_TWICE,
    PREFLIGHT_PROXY,
    PREFLIGHT_READ_ONLY,
    PREFLIGHT_REBOOT,
    PREFLIGHT_SELINUX,
    PREFLIGHT_SUBNET,
    PREFLIGHT_SUDO_PATH,
    PREFLIGHT_SWAP,
    PREFLIGHT_SYSCTL,
    PREFLIGHT_TIME_SYNC,
    PREFLIGHT_VIP_TAKEN,
    PREFLIGHT_WIFI,

    // Downloads.
    /** url */
    DOWNLOAD_FAILED,
    /** url, found, required */
    DOWNLOAD_CORRUPT,
    /** url, found */
    DOWNLOAD_NOT_A_FILE,
    /** url, checksums */
    CHECKSUM_MISSING,
    /** source */
    RELEASES_UNREADABLE,
    /** mirror */
    MIRROR_UNREACHABLE,
    /** arch, component */
    ARCH_NOT_OFFERED,

    // The Kubernetes API.
    /** address */
    API_UNREACHABLE,
    API_CERTIFICATE,
    API_CERTIFICATE_TIME,
    /** address, object */
    API_FORBIDDEN,
    API_REJECTED,
    /** object, owner */
    API_CONFLICT,
    /** address, object; the API server's message is in the detail */
    WEBHOOK_SILENT,
    /** image, node; containerd's message is in the detail */
    IMAGE_RATE_LIMITED,
    IMAGE_MISSING,
    IMAGE_UNREACHABLE,
    IMAGE_FAILED,
    /** pod, namespace, name, container, reason, restarts */
    POD_CRASHES,
    /** node, pressure (the kubelet's condition name) */
    NODE_PRESSURE,
    /** pod; the scheduler's message is in the detail */
    POD_UNSCHEDULABLE,
    /** pod, node; the kubelet's message is in the detail */
    POD_SANDBOX,
    /** file, url */
    MANIFEST_UNREADABLE,
    /** address, found */
    API_NOT_KUBERNETES,
    /** file */
    KUBECONFIG_UNREADABLE,

    // DNS provider APIs. The provider argument is its name, and page is the URL where credentials are created.
    /** provider */
    DNS_CREDENTIAL_MISSING,
    /** provider, page */
    DNS_CREDENTIAL_SHAPE,
    /** provider, credential (its public part or type), page */
    DNS_CREDENTIAL_UNKNOWN,
    /** provider, credential, page */
    DNS_SECRET_WRONG,
    /** provider, permission (in the provider's terms), page */
    DNS_CREDENTIAL_FORBIDDEN,
    /** provider, found (the local time), required (the provider's time) */
    DNS_CLOCK,
    /** provider, seconds */
    DNS_THROTTLED,
    /** server */
    DNS_UNREACHABLE,
    DNS_TLS,
    /** provider, name */
    DNS_REJECTED,
    /** provider, domain, zones, page */
    DNS_ZONE_MISSING,
    // DNS updates by RFC 2136. The server argument is the primary server.
    /** key, algorithm */
    DNS_TSIG_SHAPE,
    /** server, key */
    DNS_TSIG_KEY_UNKNOWN,
    /** server, key, algorithm */
    DNS_TSIG_SECRET_WRONG,
    /** server, key, name */
    DNS_TSIG_REFUSED,
    // Public DNS resolution.
    /** zone, found (the closest delegated parent zone) */
    DNS_NOT_DELEGATED,
    /** name, servers (that do not return the record), seen, seconds */
    DNS_NOT_SEEN,
    /** name, found (answer of the local resolver), required (answer of the authoritative servers) */
    DNS_SPLIT_HORIZON,
    /** domain, authority, found */
    DNS_CAA_FORBIDS,

    // Certificates. The server argument is the ACME directory.
    /** server, domain, until (when the server accepts new orders, as it states it; - if it does not) */
    ACME_RATE_LIMITED,
    /** server, email */
    ACME_EMAIL,
    /** server */
    ACME_ACCOUNT,
    ACME_TLS,
    ACME_UNREACHABLE,
    /** server, object; the ACME server's message is in the detail */
    ACME_REFUSED,
    /** object, key */
    CERTIFICATE_CREDENTIAL_ABSENT,
    /** provider */
    CERTIFICATE_CLOCK,

    // Git. The url argument is the repository, and host is its server.
    /** host */
    GIT_UNREACHABLE,
    /** host, url */
    GIT_CERTIFICATE,
    /** host, fingerprint */
    GIT_HOST_KEY_UNKNOWN,
    /** host, pinned, found */
    GIT_HOST_KEY_CHANGED,
    /** host, url, credential (path of the key, or the user) */
    GIT_REFUSED,
    /** url, user */
    GIT_TOKEN_MISSING,
    /** url; code is "moved" if the host redirects to another URL */
    GIT_MISSING,
    /** url, branch */
    GIT_READ_ONLY,
    /** url, branch. The branch received another push in the meantime. */
    GIT_MOVED,
    /** url, branch, found (existing files), kept (the branch that contains Hearth's files) */
    GIT_NOT_EMPTY,
    /** branch, found (files or branches not created by Hearth), own (a branch that Hearth may use) */
    GIT_FOREIGN,
    /** path */
    GIT_FOLDER,

    // Argo CD.
    /** objects (that Argo CD would change) */
    ARGO_OUT_OF_SYNC,
    /** application; Argo CD's message is in the detail */
    ARGO_CANNOT_COMPARE,
    /** pods (that were restarted) */
    ARGO_RESTARTED,
    // The recovery kit passphrase.
    /** found (the passphrase strength) */
    PASSPHRASE_WEAK,
    /** The confirmation does not match. */
    PASSPHRASE_DIFFERS,

    // Local storage.
    /** path */
    STORE_UNWRITABLE,
    STORE_MISSING,
    /** path; the position is in the detail */
    PREFERENCES_UNREADABLE,
    /** path, kept */
    STORE_CORRUPT,
    /** path, found, required */
    STORE_NEWER,
    /** found, kept (the name under which it is stored for now) */
    STORE_NAME_TAKEN,
    /** found. STORE_CHANGED means that the CLI or another window also changed the plan. */
    CLUSTER_ALREADY_HERE,
    STORE_CHANGED,
    /** found, kept (the existing name) */
    CLUSTER_NAME_FIXED,
    /**
     * host, owner, since (ISO 8601), seconds (since the last heartbeat), path. Another Hearth instance is changing this
     * cluster.
     */
    CLUSTER_BUSY,
    CLUSTER_LOCK_STALE,
    /** host */
    CLUSTER_TAKEN_OVER,
    /** node, host, path (of the stored kubeconfig) */
    CLUSTER_IS_ANOTHER,
    /** path. The run stops, because Hearth makes no change that it cannot record. */
    JOURNAL_UNWRITABLE,
    /** path */
    JOURNAL_UNREADABLE,
    /** path. Another run is writing to this journal. */
    JOURNAL_BUSY,

    // Sealing keys and the recovery kit.
    /** object */
    SEALING_KEY_UNREADABLE,
    /** name (of the cluster) */
    SEALING_KEY_UNPLANNED,
    /** path, name (of the secret) */
    KIT_PASSPHRASE_MISSING,
    /** path */
    SEALING_KEY_LOST,
    KIT_MISSING,
    KIT_OF_OTHER_CLUSTER,
    KIT_PASSPHRASE_WRONG,
    KIT_UNREADABLE,
    KIT_DAMAGED,
    KIT_UNWRITABLE,
    KIT_FILE_MISSING,
    KIT_WITHOUT_PLAN,
    /** found (the kit's path) */
    KIT_KEPT_NOWHERE,
    /** path, found (what is missing or outdated in the kit) */
    KIT_STALE,

    // Node removal and failover tests.
    /** found, nodes */
    NODE_NOT_IN_PLAN,
    NODES_OUTSIDE_PLAN,
    /** found (the entered text), required */
    CONFIRMATION_MISSING,
    /** found (the error in the command line) */
    COMMAND_NOT_UNDERSTOOD,
    /** node */
    LAST_SERVER,
    /** node, members, up (among the remaining members), majority (of the remaining members) */
    REMOVAL_LOSES_QUORUM,
    /** node, before, after (the number of tolerated server failures) */
    REMOVAL_WORSENS_QUORUM,
    /**
     * node, volumes (their paths are in the detail). The volumes are on a disk that will be wiped or is unreachable.
     */
    REMOVAL_DELETES_VOLUMES,
    REMOVAL_LOSES_VOLUMES,
    /** node, host. The Node is Ready but not reachable over SSH. */
    LEAVING_NODE_UNREACHED,
    /** nodes. None of these servers is both reachable and running the cluster. */
    CLUSTER_NOT_REACHED,
    /** pod; the API server's message is in the detail */
    EVICTION_BLOCKED,
    /** node, found */
    NODE_LEFTOVERS,
    /** servers */
    DRILL_ONE_SERVER,
    /** vip, seconds */
    DRILL_VIP_SILENT,
    /** vip, node; found */
    DRILL_NOT_MOVED,
    DRILL_NOT_WHOLE,
    /** found (changes), nodes */
    OTHERS_WOULD_CHANGE,
    /** rules (their number), nodes, node (the new node) */
    OTHERS_LET_IN,
    /** node, found, required. These prevent a new node from joining. */
    ADD_VIP_UNREACHED,
    ADD_SAN_MISSING,
    ADD_NOT_HEALTHY,
    ADD_NODE_TAKEN,
    ADD_VERSION_SKEW,
    ADD_FLAGS_DIFFER,
    /** node, found (its conditions). The Node is no longer Ready. */
    NODE_AWAY,

    // Health checks.
    /** node, address; code is "unreachable", "stopped", "unregistered", "learner" or "unplanned" */
    NODE_UNAVAILABLE,
    /** up, servers, majority */
    CONTROL_PLANE_DOWN,
    /** vip */
    VIP_UNREACHABLE,
    /** name, namespace; code is "packaged" if k3s deploys the workload */
    WORKLOAD_MISSING,
    /** kind, name, namespace, ready, desired; code is "node" if node names the cause */
    WORKLOAD_NOT_READY,
    WORKLOAD_SCALED_TO_ZERO,
    WORKLOAD_STARTING,
    /** name, namespace */
    SEALED_SECRET_NOT_SYNCED,
    /** name, namespace, reason */
    WILDCARD_NOT_READY,
    /** date */
    WILDCARD_RENEWAL_OVERDUE,
    /** date; code is "adopted" for an imported cluster */
    K3S_CERTIFICATES_EXPIRING,
    /** kind */
    METALLB_NOT_CONFIGURED,
    /** address; code is "pending" if the Service has no LoadBalancer IP */
    INGRESS_UNREACHABLE,
    /** name, reason */
    APPLICATION_SYNC_FAILED,

    // Remediations.
    /** node, found */
    MEND_VIP_CONFIGURED,
    MEND_K3S_RUNS,
    MEND_NO_BOOT_FILE,
    MEND_WITHOUT_EFFECT,
    MEND_NOT_BACK,
    /** node */
    MEND_NO_TIME_SERVICE,
    MEND_TIME_UNSYNCED,

    // Runs.
    /** step, polled, answer, limit */
    STEP_TIMEOUT,
    /** step, seconds */
    STEP_STUCK,
    /** step, code. A bug in Hearth; the same bug always yields the same code. */
    UNEXPECTED,
    /** fault, found, path (of the crash report); code is "unsaved" if there is no report */
    HEARTH_FAULT;

    /** Returns the id used in text keys and machine-readable output, such as {@code ssh-auth-failed}. */
    public String id() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
