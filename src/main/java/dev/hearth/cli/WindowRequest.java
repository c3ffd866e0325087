// SPDX-License-Identifier: Apache-2.0
package dev.hearth.cli;

import java.io.PrintWriter;
import java.nio.file.Path;

/** The purpose for which the window is opened. */
public sealed interface WindowRequest {
    record Welcome() implements WindowRequest {}

    record Practice() implements WindowRequest {}

    /**
     * Opens a plan file.
     *
     * @param file an existing plan file
     */
    record PlanFile(Path file) implements WindowRequest {}

    /**
     * @param out receives the result of each check
     * @param includeWindow whether to check the window too
     */
    record SelfCheck(PrintWriter out, boolean includeWindow) implements WindowRequest {}
}
