// SPDX-License-Identifier: Apache-2.0
/**
 * End-to-end tests that run Hearth against the lab's Debian nodes. Run them with {@code src/lab/run-tests}; see
 * {@code docs/testing.md}.
 */
@NullMarked
package dev.hearth.lab;

import org.jspecify.annotations.NullMarked;
