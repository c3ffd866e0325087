// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.summary;

import dev.hearth.domain.cluster.StepNames;
import dev.hearth.engine.plan.StepId;
import java.util.Locale;

/** The properties that a run verifies, in build order, each with the step that checks it. */
enum VerificationItem {
    API(StepNames.VIP),
    /** Replaces the previous item in a cluster without a VIP. */
    API_AT_NODE(StepNames.API),
    MEMBERS(StepNames.VERIFY),
    UNSEALED(StepNames.UNSEAL_CHECK),
    KIT(StepNames.RECOVERY_KIT_COMPLETE),
    DNS(StepNames.DNS_TEST),
    CERTIFICATE(StepNames.CERTIFICATE),
    ADDRESS(StepNames.TRAEFIK_ADDRESS),
    HTTPS(StepNames.HTTPS),
    ARGO_CD(StepNames.ARGO_CD_UI),
    REPOSITORY(StepNames.REPOSITORY),
    APPLICATIONS(StepNames.AUTO_SYNC),
    PUSH(StepNames.GIT_SYNC_CHECK);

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
