// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.draft;

import dev.hearth.domain.problem.Problem;
import java.util.Optional;

/**
 * The result of saving the draft.
 *
 * @param problem the reason why it could not be saved, or empty if it is saved
 */
public record SaveStatus(Optional<Problem> problem) {}
