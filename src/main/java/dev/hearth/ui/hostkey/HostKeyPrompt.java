// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.hostkey;

import java.util.List;
import java.util.function.Consumer;

/**
 * Asks the user whether host keys are genuine, or whether a machine whose key has changed was replaced.
 *
 * @param keyPrefix the prefix of the dialog's text keys: {@code <prefix>.title}, {@code .title.one}, {@code .explain}
 *     and {@code .how}; for a changed key, {@code <prefix>.changed.title}, {@code .explain}, {@code .how} and
 *     {@code .sure}
 * @param keys more than one only if all of them are new
 */
public record HostKeyPrompt(String keyPrefix, List<UnconfirmedHostKey> keys, Consumer<Boolean> answer) {
    public HostKeyPrompt {
        keys = List.copyOf(keys);
    }

    boolean hasChangedKey() {
        return keys.stream().anyMatch(UnconfirmedHostKey::isChanged);
    }
}
