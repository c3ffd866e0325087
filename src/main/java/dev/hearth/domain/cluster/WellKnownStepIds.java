// SPDX-License-Identifier: Apache-2.0
package dev.hearth.domain.cluster;

/**
 * The ids of the steps that code outside {@code provision} refers to. They appear in journals and JSON output, so their
 * values never change.
 */
public final class WellKnownStepIds {
    public static final String VIP = "cluster/vip";
    public static final String API = "cluster/api";
    public static final String VERIFY = "cluster/verify";
    public static final String DOWNLOAD_K3S = "desktop/download-k3s";
    public static final String FAILOVER = "cluster/failover";
    public static final String UNSEAL_CHECK = "cluster/unseal-proof";
    public static final String RECOVERY_KIT_COMPLETE = "desktop/recovery-kit-complete";
    public static final String DNS_TEST = "desktop/dns-rehearsal";
    public static final String STAGING_CERTIFICATE = "cluster/staging-certificate";
    public static final String CERTIFICATE = "cluster/certificate";
    public static final String APEX_REQUEST = "cluster/apex-request";
    public static final String PRIVATE_CA = "cluster/private-ca";
    public static final String TRAEFIK_ADDRESS = "cluster/traefik-address";
    public static final String ROUTES = "cluster/routes";
    public static final String HTTPS = "cluster/https";
    public static final String ARGO_CD_UI = "cluster/argo-cd-page";
    public static final String REPOSITORY = "desktop/repository";
    public static final String AUTO_SYNC = "cluster/hand-over";
    public static final String GIT_SYNC_CHECK = "cluster/proof-push";

    // The following constants are only the last segment of an id. The full id starts with a node name, as in
    // node2/join-server.
    public static final String CONNECT = "connect";
    public static final String UPLOAD_K3S = "upload-k3s";
    public static final String CONFIG = "config";
    public static final String INSTALL = "install";
    public static final String READY = "ready";
    public static final String JOIN_SERVER = "join-server";
    public static final String JOIN_AGENT = "join-agent";

    private WellKnownStepIds() {}
}
