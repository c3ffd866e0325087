// SPDX-License-Identifier: Apache-2.0
/**
 * The state and behaviour of the simulated homelab: its nodes, k3s, the cluster and its controllers. They advance
 * together in ticks under one lock.
 */
@NullMarked
package dev.hearth.simulator.model;

import org.jspecify.annotations.NullMarked;
