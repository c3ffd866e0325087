// SPDX-License-Identifier: Apache-2.0
/**
 * The frame around the pages: navigation, page status, problems and the save status. It knows pages only through
 * {@link dev.hearth.ui.wizard.WizardPage}. The view model is tested without a toolkit, and the frame on the headless
 * toolkit.
 */
@NullMarked
package dev.hearth.ui.wizard;

import org.jspecify.annotations.NullMarked;
