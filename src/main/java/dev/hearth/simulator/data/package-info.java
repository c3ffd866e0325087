// SPDX-License-Identifier: Apache-2.0
/**
 * Stores and values of the simulator that do not depend on its nodes or cluster: Kubernetes objects, DNS records, the
 * Git repository, manifests and certificates.
 */
@NullMarked
package dev.hearth.simulator.data;

import org.jspecify.annotations.NullMarked;
