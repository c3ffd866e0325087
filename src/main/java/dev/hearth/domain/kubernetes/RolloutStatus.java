// SPDX-License-Identifier: Apache-2.0
package dev.hearth.domain.kubernetes;

import dev.hearth.domain.message.LocalizableMessage;
import dev.hearth.domain.message.MessageKey;

/** The rollout progress of a workload: the numbers of desired, up-to-date and ready pods. */
public record RolloutStatus(int desired, int updated, int ready) {
    public boolean isComplete() {
        return desired > 0 && updated == desired && ready == desired;
    }

    public LocalizableMessage summary() {
        return MessageKey.PODS_READY.of(ready, desired);
    }

    @Override
    public String toString() {
        return summary().english();
    }
}
