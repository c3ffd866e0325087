// SPDX-License-Identifier: Apache-2.0
package dev.hearth.provision.component;

import dev.hearth.domain.release.ReleaseFile;

/**
 * An upstream manifest whose images are pre-pulled.
 *
 * @param namespace the default for objects without a namespace
 */
public record ImagePrePullSource(ReleaseFile manifest, String namespace) {}
