// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.summary;

import dev.hearth.domain.cluster.WellKnownStepIds;
import dev.hearth.domain.message.EnumIds;
import dev.hearth.engine.plan.StepId;

/** The properties that a run verifies, in build order, each with the step that checks it. */
enum VerificationItem {
    API(WellKnownStepIds.VIP),
    /** The API server responds at a server's own address. Replaces the previous item in a cluster without a VIP. */
    API_AT_NODE(WellKnownStepIds.API),
    MEMBERS(WellKnownStepIds.VERIFY),
    UNSEALED(WellKnownStepIds.UNSEAL_CHECK),
    KIT(WellKnownStepIds.RECOVERY_KIT_COMPLETE),
    DNS(WellKnownStepIds.DNS_TEST),
    CERTIFICATE(WellKnownStepIds.CERTIFICATE),
    ADDRESS(WellKnownStepIds.TRAEFIK_ADDRESS),
    HTTPS(WellKnownStepIds.HTTPS),
    ARGO_CD(WellKnownStepIds.ARGO_CD_UI),
    REPOSITORY(WellKnownStepIds.REPOSITORY),
    APPLICATIONS(WellKnownStepIds.AUTO_SYNC),
    PUSH(WellKnownStepIds.GIT_SYNC_CHECK);

    private final String step;

    VerificationItem(String step) {
        this.step = step;
    }

    StepId step() {
        return StepId.of(step);
    }

    /** Returns the ID used in text keys ({@code done.proof.<id>}) and control IDs. */
    String id() {
        return EnumIds.of(this);
    }
}
