// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.run;

import java.util.List;
import java.util.function.Consumer;

/** Delivers items from other threads to the FX thread, in order and in batches. */
@FunctionalInterface
public interface FxThreadBatchDispatcher {
    /**
     * Connects a sink.
     *
     * @return a consumer that can be called on any thread; the sink is called on the FX thread
     */
    <T> Consumer<T> connect(Consumer<List<T>> sink);
}
