// SPDX-License-Identifier: Apache-2.0
/** The Review page, which shows the plan before anything is changed. The view model is tested without a toolkit. */
@NullMarked
package dev.hearth.ui.page.review;

import org.jspecify.annotations.NullMarked;
