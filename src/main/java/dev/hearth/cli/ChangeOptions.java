// SPDX-License-Identifier: Apache-2.0
package dev.hearth.cli;

import picocli.CommandLine.Option;

/** Options of every command that changes a cluster. */
final class ChangeOptions {
    @Option(
            names = "--take-over",
            description = "go on where another Hearth was that has not been heard of for a minute")
    boolean takeOver;

    @Option(
            names = "--no-diagnosis",
            description = "after a failure, do not ask the machines what is behind it, which takes up to half a minute")
    boolean noDiagnosis;

    HearthCommand.PlanAction applyTo(HearthCommand.PlanAction action) {
        return run -> {
            if (takeOver) {
                run.workbench().takeOver(run.spec());
            }
            if (noDiagnosis) {
                run.disableDiagnosis();
            }
            return action.execute(run);
        };
    }
}
