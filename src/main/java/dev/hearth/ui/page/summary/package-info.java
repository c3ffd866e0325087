// SPDX-License-Identifier: Apache-2.0
/**
 * The summary page: verification results, the kubeconfig, and what to do when a node fails. The view model is tested
 * with recorded runs, and the page on the headless toolkit.
 */
@NullMarked
package dev.hearth.ui.page.summary;

import org.jspecify.annotations.NullMarked;
