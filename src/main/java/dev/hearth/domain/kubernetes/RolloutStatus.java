// SPDX-License-Identifier: Apache-2.0
package dev.hearth.domain.kubernetes;

/** The rollout progress of a workload: the numbers of desired, up-to-date and ready pods. */
public record RolloutStatus(int desired, int updated, int ready) {
    public boolean isComplete() {
        return desired > 0 && updated == desired && ready == desired;
    }

    @Override
    public String toString() {
        return ready + "/" + desired + " ready";
    }
}
