// SPDX-License-Identifier: Apache-2.0
/** Steps, their dependencies and locks, and the immutable plan that they form. */
@NullMarked
package dev.hearth.engine.plan;

import org.jspecify.annotations.NullMarked;
