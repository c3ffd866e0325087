// SPDX-License-Identifier: Apache-2.0
import dev.hearth.bootstrap.JacksonJsonFormat;
import dev.hearth.cli.HearthCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import picocli.AutoComplete;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** Generates the man page and the Bash completion from the command definitions. */
final class GenerateManPage {
    private GenerateManPage() {}

    static void write(Path folder, String version) throws IOException {
        CommandLine commands = new CommandLine(new HearthCommand(
                () -> {
                    throw new IllegalStateException();
                },
                () -> {
                    throw new IllegalStateException();
                },
                new JacksonJsonFormat(),
                request -> 0));
        commands.getCommandSpec().name("hearth");
        Files.writeString(
                folder.resolve("hearth.bash"),
                AutoComplete.bash("hearth", commands).replaceFirst("^#!.*\n", ""));
        StringBuilder page = new StringBuilder(
                ".TH HEARTH 1 \"\" \"Hearth " + version
                        + "\" \"User Commands\"\n.SH NAME\nhearth \\- build a highly available k3s cluster on a few Linux machines\n.SH SYNOPSIS\n");
        page.append(".B hearth\n[\\fIFILE\\fR]\n.br\n.B hearth\n\\fICOMMAND\\fR ...\n.SH DESCRIPTION\n")
                .append(text(commands.getCommandSpec().usageMessage().description()))
                .append('\n');
        page.append(".SH OPTIONS\n");
        arguments(commands.getCommandSpec(), page);
        page.append(".SH COMMANDS\n");
        commands(commands.getCommandSpec(), page);
        page.append("""
                .SH EXIT STATUS
                .TP
                0
                Success, or nothing to do.
                .TP
                1
                The command failed and printed the error. For status: the cluster is degraded.
                .TP
                2
                For plan and \\-\\-dry\\-run: changes are pending. For kit check: the recovery kit is out of date.
                For status: the cluster is broken. For replicas: there are suggestions.
                For adopt: the plan file needs to be completed.
                .TP
                3
                The command was refused, or preflight checks need a decision. No node was changed.
                For status and kit check: the check could not be performed.
                .TP
                64
                The command line is invalid, or the plan file is missing or invalid.
                .TP
                130
                The command was interrupted.
                .SH FILES
                .TP
                \\fI~/.local/share/hearth\\fR
                Clusters, drafts, journals and kubeconfigs.
                .TP
                \\fI~/.config/hearth\\fR
                Preferences and pinned SSH host keys.
                .TP
                \\fI~/.cache/hearth\\fR
                Cached downloads.
                .TP
                \\fI/usr/share/doc/hearth/plan-file.md\\fR
                Reference for plan files and secrets files, with examples.
                .SH SEE ALSO
                .BR ssh (1),
                .BR age (1)
                """);
        Files.writeString(folder.resolve("hearth.1"), page);
    }

    private static void commands(CommandSpec spec, StringBuilder page) {
        // A command with an alias is in the map twice.
        for (CommandLine sub : new LinkedHashSet<>(spec.subcommands().values())) {
            CommandSpec command = sub.getCommandSpec();
            page.append(".SS ").append(text(command.qualifiedName(" ")));
            command.positionalParameters().forEach(each -> page.append(" ").append(text(each.paramLabel())));
            page.append("\n").append(text(command.usageMessage().description())).append("\n");
            for (String alias : command.aliases()) {
                page.append("Alias: ").append(text(alias)).append(".\n");
            }
            arguments(command, page);
            commands(command, page);
        }
    }

    private static void arguments(CommandSpec spec, StringBuilder page) {
        spec.positionalParameters().forEach(each -> entry(each.paramLabel(), each, page));
        for (OptionSpec option : spec.options()) {
            if (!option.usageHelp() && !option.versionHelp()) {
                entry(
                        String.join(", ", List.of(option.names()))
                                + (option.arity().max() > 0 ? " " + option.paramLabel() : ""),
                        option,
                        page);
            }
        }
    }

    private static void entry(String name, ArgSpec argument, StringBuilder page) {
        page.append(".TP\n\\fB")
                .append(text(name))
                .append("\\fR\n")
                .append(text(argument.description()))
                .append("\n");
    }

    /** Escapes text for roff, where a leading dot or apostrophe starts a request and a backslash an escape. */
    private static String text(String... lines) {
        return String.join(" ", lines).replace("\\", "\\\\").replace("-", "\\-").replaceAll("(?m)^([.'])", "\\\\&$1");
    }
}
