// SPDX-License-Identifier: Apache-2.0
/**
 * Hearth builds a highly available k3s cluster from machines on a home network. This package contains only the
 * launcher.
 */
@NullMarked
package dev.hearth;

import org.jspecify.annotations.NullMarked;
