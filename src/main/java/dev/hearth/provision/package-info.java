// SPDX-License-Identifier: Apache-2.0
/**
 * Turns a ClusterSpec into a Plan, with one class per step, grouped by component. Steps are tested individually with
 * fake hosts and a fake cluster.
 */
@NullMarked
package dev.hearth.provision;

import org.jspecify.annotations.NullMarked;
