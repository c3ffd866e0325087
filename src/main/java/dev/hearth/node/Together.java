// SPDX-License-Identifier: Apache-2.0
package dev.hearth.node;

import dev.hearth.domain.secret.Secret;
import dev.hearth.port.CommandResult;
import dev.hearth.port.RemoteCommand;
import dev.hearth.port.ShellWords;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/**
 * Several questions to a machine as one command: becoming root takes it longer than most answers.
 *
 * @param questions without input, all to be run as root; it is known by the name of the first
 * @param mark what no answer has in it
 */
public record Together(List<RemoteCommand> questions, String mark) {
    public Together {
        questions = List.copyOf(questions);
    }

    public static Together of(List<RemoteCommand> questions) {
        return new Together(questions, UUID.randomUUID().toString());
    }

    /** One after the other, each with the time of all. */
    public RemoteCommand command() {
        StringBuilder script = new StringBuilder();
        for (RemoteCommand question : questions) {
            script.append(ShellWords.quote(question.words()))
                    .append(" </dev/null\n")
                    .append("printf '\\n%s %s\\n' ")
                    .append(mark)
                    .append(" $?\n")
                    .append("printf '\\n%s\\n' ")
                    .append(mark)
                    .append(" >&2\n");
        }
        Duration limit = questions.stream().map(RemoteCommand::timeout).reduce(Duration.ZERO, Duration::plus);
        return RemoteCommand.of(questions.getFirst().name(), "sh")
                .asRoot()
                .withInput(Secret.of(script.toString()))
                .within(limit);
    }

    /** What each would have said by itself, in their order; of those that were not reached, none. */
    public List<CommandResult> answers(CommandResult all) {
        String[] out = all.stdout().split("\n" + mark + " ", -1);
        String[] err = all.stderr().split("\n" + mark + "\n", -1);
        List<CommandResult> answers = new ArrayList<>();
        // Behind each mark stand the exit code of the answer before it, and the next answer.
        int from = 0;
        for (int i = 0; i + 1 < out.length && i + 1 < err.length; i++) {
            int end = out[i + 1].indexOf('\n');
            answers.add(
                    new CommandResult(Integer.parseInt(out[i + 1].substring(0, end)), out[i].substring(from), err[i]));
            from = end + 1;
        }
        return answers;
    }
}
