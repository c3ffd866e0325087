// SPDX-License-Identifier: Apache-2.0
/** What steps report: translatable messages for people, and typed facts for other code. */
@NullMarked
package dev.hearth.domain.message;

import org.jspecify.annotations.NullMarked;
