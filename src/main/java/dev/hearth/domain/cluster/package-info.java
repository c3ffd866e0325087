// SPDX-License-Identifier: Apache-2.0
/** The cluster configuration: the draft as entered, the validated specification, nodes, roles and quorum. No I/O. */
@NullMarked
package dev.hearth.domain.cluster;

import org.jspecify.annotations.NullMarked;
