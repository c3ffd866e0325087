// SPDX-License-Identifier: Apache-2.0
/** In-memory implementations of the preferences and secret store ports. */
@NullMarked
package dev.hearth.support.memory;

import org.jspecify.annotations.NullMarked;
