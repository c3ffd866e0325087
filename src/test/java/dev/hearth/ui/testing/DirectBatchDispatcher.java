// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.testing;

import dev.hearth.ui.page.run.FxThreadBatchDispatcher;
import java.util.List;
import java.util.function.Consumer;

/** Delivers each item immediately on the calling thread. */
public final class DirectBatchDispatcher implements FxThreadBatchDispatcher {
    @Override
    public <T> Consumer<T> connect(Consumer<List<T>> sink) {
        return item -> sink.accept(List.of(item));
    }
}
