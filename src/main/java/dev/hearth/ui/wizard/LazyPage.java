// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.wizard;

import dev.hearth.support.Lazy;
import java.util.function.Supplier;

/**
 * A page whose view is created when it is first shown, so that startup does not wait for the nine other pages. Its
 * model exists from the start.
 */
public record LazyPage(PageModel model, Lazy<WizardPage> view) {
    public static LazyPage of(PageModel model, Supplier<WizardPage> factory) {
        return new LazyPage(model, new Lazy<>(factory));
    }
}
