// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.cluster;

import dev.hearth.domain.problem.FieldPath;
import dev.hearth.ui.wizard.PageId;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Leads from the dashboard to the pages that edit the plan.
 *
 * @param toField opens a page and focuses one of its fields
 * @param summaries returns a page's summary, or empty if the page does not apply to the cluster
 */
public record PlanNavigation(
        Consumer<PageId> toPage, BiConsumer<PageId, FieldPath> toField, Function<PageId, Optional<String>> summaries) {}
