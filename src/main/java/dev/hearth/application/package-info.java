// SPDX-License-Identifier: Apache-2.0
/**
 * One class per use case, shared by the window and the CLI. Most use cases return a plan, which changes nothing until
 * it is run. Their methods may be slow, so the window calls them on a background thread.
 */
@NullMarked
package dev.hearth.application;

import org.jspecify.annotations.NullMarked;
