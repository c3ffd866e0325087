// SPDX-License-Identifier: Apache-2.0
package dev.hearth.provision.component;

import dev.hearth.domain.component.ComponentId;

/**
 * The Argo CD Application of a component.
 *
 * @param name the name of the Application and of its directory under {@code apps/}
 * @param namespace the default for objects without a namespace
 */
public record GitOpsApplication(ComponentId component, String name, String namespace) {}
