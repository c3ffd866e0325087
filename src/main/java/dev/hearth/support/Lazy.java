// SPDX-License-Identifier: Apache-2.0
package dev.hearth.support;

import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A value that is created once, on first use. This defers loading an adapter's library so that it does not delay the
 * first window.
 */
public final class Lazy<T> implements Supplier<T> {
    private final Supplier<? extends T> factory;
    private @Nullable T instance;

    public Lazy(Supplier<? extends T> factory) {
        this.factory = factory;
    }

    @Override
    public synchronized T get() {
        T value = instance == null ? factory.get() : instance;
        instance = value;
        return value;
    }

    /** Returns the value, or empty if it has not been requested yet. */
    public synchronized Optional<T> getIfCreated() {
        return Optional.ofNullable(instance);
    }
}
