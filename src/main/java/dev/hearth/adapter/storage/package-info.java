// SPDX-License-Identifier: Apache-2.0
/**
 * Files on the workstation: plan files, drafts and clusters, the CLI's secrets file, and the user's kubeconfig.
 *
 * <p>YAML is read with SnakeYAML's node API, so that errors have line numbers and unrelated kubeconfig content is
 * preserved. Tested with real files.
 */
@NullMarked
package dev.hearth.adapter.storage;

import org.jspecify.annotations.NullMarked;
