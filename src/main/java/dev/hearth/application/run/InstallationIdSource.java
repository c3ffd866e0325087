// SPDX-License-Identifier: Apache-2.0
package dev.hearth.application.run;

import dev.hearth.domain.problem.ProblemException;

/** Supplies the ID that identifies this installation of Hearth in cluster locks. */
@FunctionalInterface
public interface InstallationIdSource {
    String load() throws ProblemException;
}
