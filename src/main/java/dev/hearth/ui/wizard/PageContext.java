// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.wizard;

import dev.hearth.i18n.Texts;
import dev.hearth.ui.Workbench;
import dev.hearth.ui.draft.DraftModel;
import java.time.InstantSource;
import java.util.concurrent.Executor;

/**
 * The dependencies that every page receives.
 *
 * @param ui runs tasks on the FX thread
 * @param background runs tasks that may block
 */
public record PageContext(
        Workbench workbench, DraftModel draft, Texts texts, Executor ui, Executor background, InstantSource clock) {}
