// SPDX-License-Identifier: Apache-2.0
/** Runs the plans that use cases prepare: journaling, the cluster lock, and the cache of SSH query results. */
@NullMarked
package dev.hearth.application.run;

import org.jspecify.annotations.NullMarked;
