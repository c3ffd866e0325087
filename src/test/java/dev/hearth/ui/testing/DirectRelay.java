// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.testing;

import dev.hearth.ui.page.run.BatchRelay;
import java.util.List;
import java.util.function.Consumer;

/** Delivers each item immediately on the calling thread. */
public final class DirectRelay implements BatchRelay {
    @Override
    public <T> Consumer<T> connect(Consumer<List<T>> sink) {
        return item -> sink.accept(List.of(item));
    }
}
