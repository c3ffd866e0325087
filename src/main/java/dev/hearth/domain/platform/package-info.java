// SPDX-License-Identifier: Apache-2.0
/**
 * The validated platform settings: domain, certificates, Git repository, recovery kit and external services. The values
 * come from draft validation in {@code domain.cluster}. No I/O.
 */
@NullMarked
package dev.hearth.domain.platform;

import org.jspecify.annotations.NullMarked;
