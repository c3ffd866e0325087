// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.wizard;

import dev.hearth.i18n.Texts;
import dev.hearth.ui.draft.DraftModel;
import java.time.InstantSource;
import java.util.concurrent.Executor;

/**
 * The dependencies that every page receives.
 *
 * @param ui runs tasks on the FX thread
 * @param background runs tasks that may block
 */
public record PageContext(DraftModel draft, Texts texts, Executor ui, Executor background, InstantSource clock) {
    /** Returns the same context for another draft, such as that of a dialog. */
    public PageContext withDraft(DraftModel other) {
        return new PageContext(other, texts, ui, background, clock);
    }
}
