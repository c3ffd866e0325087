// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.summary;

import dev.hearth.engine.plan.StepId;
import java.util.Locale;

/** The properties that a run verifies, in build order, each with the step that checks it. */
enum VerificationItem {
    API("cluster/vip"),
    /** Replaces the previous item in a cluster without a VIP. */
    API_AT_NODE("cluster/api"),
    MEMBERS("cluster/verify"),
    UNSEALED("cluster/unseal-proof"),
    KIT("desktop/recovery-kit-complete"),
    DNS("desktop/dns-rehearsal"),
    CERTIFICATE("cluster/certificate"),
    ADDRESS("cluster/traefik-address"),
    HTTPS("cluster/https"),
    ARGO_CD("cluster/argo-cd-page"),
    REPOSITORY("desktop/repository"),
    APPLICATIONS("cluster/hand-over"),
    PUSH("cluster/proof-push");

    private final String step;

    VerificationItem(String step) {
        this.step = step;
    }

    StepId step() {
        return StepId.of(step);
    }

    /** Returns the ID used in text keys ({@code done.proof.<id>}) and control IDs. */
    String id() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
