// SPDX-License-Identifier: Apache-2.0
/**
 * The Git page: the repository that Argo CD syncs from, its credentials, a connection test, and what will be written.
 * The view models are tested without a toolkit.
 */
@NullMarked
package dev.hearth.ui.page.git;

import org.jspecify.annotations.NullMarked;
