// SPDX-License-Identifier: Apache-2.0
/** Descriptions of the components of a cluster, as plain values for the UI and the CLI. No I/O. */
@NullMarked
package dev.hearth.domain.component;

import org.jspecify.annotations.NullMarked;
