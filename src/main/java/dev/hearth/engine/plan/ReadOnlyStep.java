// SPDX-License-Identifier: Apache-2.0
package dev.hearth.engine.plan;

/** A step that only checks or waits. It has nothing to apply, so the engine just polls its probe. */
public interface ReadOnlyStep extends Step {
    @Override
    default void apply(StepContext context) {}
}
