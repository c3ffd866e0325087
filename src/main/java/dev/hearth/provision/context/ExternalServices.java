// SPDX-License-Identifier: Apache-2.0
package dev.hearth.provision.context;

import dev.hearth.port.DnsCredentialTester;
import dev.hearth.port.GitRemoteFactory;

/**
 * The services that steps use besides the nodes and the cluster.
 *
 * @param recoveryStorage storage for everything that must outlive the cluster
 */
public record ExternalServices(DnsCredentialTester dnsTests, GitRemoteFactory git, RecoveryStorage recoveryStorage) {}
