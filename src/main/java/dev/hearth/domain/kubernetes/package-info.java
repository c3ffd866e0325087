// SPDX-License-Identifier: Apache-2.0
/** A library-independent model of Kubernetes objects: references, manifests, live objects and their status. No I/O. */
@NullMarked
package dev.hearth.domain.kubernetes;

import org.jspecify.annotations.NullMarked;
