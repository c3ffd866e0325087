// SPDX-License-Identifier: Apache-2.0
/**
 * The single definition of every Kubernetes object that Hearth creates. The bootstrap and the Git repository use the
 * same manifests. No I/O.
 */
@NullMarked
package dev.hearth.manifest;

import org.jspecify.annotations.NullMarked;
