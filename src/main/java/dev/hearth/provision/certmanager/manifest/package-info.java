// SPDX-License-Identifier: Apache-2.0
/** Builds the manifests of the ACME and private CA issuers. No I/O. */
@NullMarked
package dev.hearth.provision.certmanager.manifest;

import org.jspecify.annotations.NullMarked;
