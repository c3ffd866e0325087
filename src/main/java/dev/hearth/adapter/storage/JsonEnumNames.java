// SPDX-License-Identifier: Apache-2.0
package dev.hearth.adapter.storage;

import java.util.Locale;

/** Formats enum constants for stored files and JSON output. */
final class JsonEnumNames {
    private JsonEnumNames() {}

    /** Returns the stored form of an enum constant, such as {@code dry-run}. */
    static String toKebabCase(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
