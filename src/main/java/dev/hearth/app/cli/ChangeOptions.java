// SPDX-License-Identifier: Apache-2.0
package dev.hearth.app.cli;

import picocli.CommandLine.Option;

/** What every command that changes something takes. */
final class ChangeOptions {
    @Option(
            names = "--take-over",
            description = "go on where another Hearth was that has not been heard of for a minute")
    boolean takeOver;

    @Option(
            names = "--no-diagnosis",
            description = "after a failure, do not ask the machines what is behind it, which takes up to half a minute")
    boolean noDiagnosis;

    HearthCommand.Work then(HearthCommand.Work work) {
        return run -> {
            if (takeOver) {
                run.bench().takeOver(run.spec());
            }
            if (noDiagnosis) {
                run.withoutDiagnosis();
            }
            return work.on(run);
        };
    }
}
