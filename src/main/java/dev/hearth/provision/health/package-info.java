// SPDX-License-Identifier: Apache-2.0
/**
 * One-shot health checks through the Kubernetes API, which change nothing and wait for nothing. Tested in the simulator
 * with failing hosts.
 */
@NullMarked
package dev.hearth.provision.health;

import org.jspecify.annotations.NullMarked;
