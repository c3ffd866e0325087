// SPDX-License-Identifier: Apache-2.0
package dev.hearth.domain.message;

import java.util.Locale;

/** Spells enum constants for text keys, style classes and ids. */
public final class EnumIds {
    private EnumIds() {}

    /** Returns the constant's name in kebab case, such as {@code no-response} for {@code NO_RESPONSE}. */
    public static String of(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
