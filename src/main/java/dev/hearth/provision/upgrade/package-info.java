// SPDX-License-Identifier: Apache-2.0
/**
 * Upgrades an existing cluster to a newer k3s patch release: a snapshot first, then one node at a time. Tested in the
 * simulator.
 */
@NullMarked
package dev.hearth.provision.upgrade;

import org.jspecify.annotations.NullMarked;
