// SPDX-License-Identifier: Apache-2.0
package dev.hearth.node;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hearth.port.CommandResult;
import dev.hearth.port.RemoteCommand;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;

class CommandBatchTest {
    private static final List<RemoteCommand> COMMANDS = List.of(
            RemoteCommand.script("words", "printf '%s|' \"$@\"", "it's", "a \\ b", "$HOME\n"),
            RemoteCommand.script("fails", "printf 'no line feed'; echo 'why, on two' >&2; echo lines >&2; exit 44"),
            RemoteCommand.of("silent", "true"),
            RemoteCommand.script("reads", "cat; echo \"end $#\""));

    private static CommandResult run(RemoteCommand command) throws IOException, InterruptedException {
        Process process = new ProcessBuilder(command.argv()).start();
        process.getOutputStream().write(Objects.requireNonNull(command.input()).reveal());
        process.getOutputStream().close();
        String out = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        String err = new String(process.getErrorStream().readAllBytes(), StandardCharsets.UTF_8);
        return new CommandResult(process.waitFor(), out, err);
    }

    @Test
    void returnsSameResultsAsSeparateCommands() throws Exception {
        CommandBatch batch = CommandBatch.of(COMMANDS);
        assertEquals(
                List.of(
                        new CommandResult(0, "it's|a \\ b|$HOME\n|", ""),
                        new CommandResult(44, "no line feed", "why, on two\nlines\n"),
                        new CommandResult(0, "", ""),
                        new CommandResult(0, "end 0\n", "")),
                batch.splitResults(run(batch.toCommand())));
    }

    @Test
    void omitsResultsOfCommandsThatDidNotRun() {
        CommandBatch batch = new CommandBatch(COMMANDS, "mark");
        assertEquals(
                List.of(new CommandResult(0, "one", "")),
                batch.splitResults(new CommandResult(1, "one\nmark 0\ntwo", "\nmark\n")));
        assertEquals(List.of(), batch.splitResults(new CommandResult(127, "", "sh: not found\n")));
    }
}
