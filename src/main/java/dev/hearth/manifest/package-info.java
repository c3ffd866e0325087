// SPDX-License-Identifier: Apache-2.0
/**
 * The single definition of every Kubernetes object that Hearth creates. The bootstrap and the Git repository use the
 * same manifests. No I/O.
 *
 * <p>A component's own builders belong in {@code provision.<component>.manifest}. Those here are also needed by the
 * simulator, which must not depend on {@code provision}.
 */
@NullMarked
package dev.hearth.manifest;

import org.jspecify.annotations.NullMarked;
