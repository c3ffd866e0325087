// SPDX-License-Identifier: Apache-2.0
package dev.hearth.node;

import dev.hearth.domain.secret.Secret;
import dev.hearth.port.CommandResult;
import dev.hearth.port.RemoteCommand;
import dev.hearth.support.ShellQuoting;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/**
 * Runs several commands in one SSH call, because starting sudo takes longer than most commands do.
 *
 * @param commands commands without input, all run as root; the batch takes the name of the first
 * @param delimiter a string that occurs in none of the commands' output
 */
public record CommandBatch(List<RemoteCommand> commands, String delimiter) {
    public CommandBatch {
        commands = List.copyOf(commands);
    }

    public static CommandBatch of(List<RemoteCommand> commands) {
        return new CommandBatch(commands, UUID.randomUUID().toString());
    }

    /** Returns a command that runs the commands in sequence, with the sum of their timeouts. */
    public RemoteCommand toCommand() {
        StringBuilder script = new StringBuilder();
        for (RemoteCommand command : commands) {
            script.append(ShellQuoting.quote(command.argv()))
                    .append(" </dev/null\n")
                    .append("printf '\\n%s %s\\n' ")
                    .append(delimiter)
                    .append(" $?\n")
                    .append("printf '\\n%s\\n' ")
                    .append(delimiter)
                    .append(" >&2\n");
        }
        Duration timeout = commands.stream().map(RemoteCommand::timeout).reduce(Duration.ZERO, Duration::plus);
        return RemoteCommand.of(commands.getFirst().name(), "sh")
                .asRoot()
                .withInput(Secret.of(script.toString()))
                .withTimeout(timeout);
    }

    /**
     * Returns the result that each command would have had on its own, in order. Commands that did not run have none.
     */
    public List<CommandResult> splitResults(CommandResult combined) {
        String[] out = combined.stdout().split("\n" + delimiter + " ", -1);
        String[] err = combined.stderr().split("\n" + delimiter + "\n", -1);
        List<CommandResult> results = new ArrayList<>();
        // Each delimiter is followed by the exit code of the previous command and the output of the next.
        int from = 0;
        for (int i = 0; i + 1 < out.length && i + 1 < err.length; i++) {
            int end = out[i + 1].indexOf('\n');
            results.add(
                    new CommandResult(Integer.parseInt(out[i + 1].substring(0, end)), out[i].substring(from), err[i]));
            from = end + 1;
        }
        return results;
    }
}
