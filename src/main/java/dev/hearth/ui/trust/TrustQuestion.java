// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.trust;

import java.util.List;
import java.util.function.Consumer;

/**
 * Asks whether these keys are the machines' own; or whether one machine was replaced, when it shows another key than
 * before.
 *
 * @param words of the dialog: its texts are {@code <words>.title}, {@code .title.one}, {@code .explain} and
 *     {@code .how}; of a changed key {@code <words>.changed.title}, {@code .explain}, {@code .how} and {@code .sure}
 * @param keys several only when all are seen for the first time
 */
public record TrustQuestion(String words, List<UnknownKey> keys, Consumer<Boolean> answer) {
    public TrustQuestion {
        keys = List.copyOf(keys);
    }

    boolean changed() {
        return keys.stream().anyMatch(UnknownKey::changed);
    }
}
