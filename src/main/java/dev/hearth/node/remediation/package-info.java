// SPDX-License-Identifier: Apache-2.0
/**
 * Remediations that Hearth can apply to a machine before building a cluster on it. Each is evaluated from the machine's
 * current state and applied with a few commands that are shown first. Preflight and provisioning both use this package,
 * so what is offered matches what is done. No I/O.
 */
@NullMarked
package dev.hearth.node.remediation;

import org.jspecify.annotations.NullMarked;
