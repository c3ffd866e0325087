// SPDX-License-Identifier: Apache-2.0
/** The interface that every cluster component implements, and the values that it exchanges with its callers. */
@NullMarked
package dev.hearth.provision.component;

import org.jspecify.annotations.NullMarked;
