// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.dryrun;

import dev.hearth.domain.message.EnumIds;
import dev.hearth.engine.plan.PlannedChange;
import dev.hearth.i18n.Texts;

/** Display names of the targets, components, verbs and subjects of changes. */
public record ChangeLabels(Texts texts) {
    /**
     * Returns the display name of a target.
     *
     * @param target a node name, {@code cluster} or {@code desktop}
     */
    public String target(String target) {
        return isNonNodeTarget(target) ? texts.get("place." + target) : target;
    }

    public boolean isNonNodeTarget(String target) {
        return texts.has("place." + target);
    }

    public String component(String component) {
        return texts.has("component." + component) ? texts.get("component." + component) : component;
    }

    public String verb(PlannedChange.Verb verb) {
        return texts.get("verb." + EnumIds.of(verb));
    }

    public String subject(PlannedChange change) {
        return texts.get(change.subject());
    }
}
