// SPDX-License-Identifier: Apache-2.0
package dev.hearth.app.cli;

import dev.hearth.adapter.store.EventJson;
import dev.hearth.domain.cluster.Checked;
import dev.hearth.domain.cluster.ClusterDraft;
import dev.hearth.domain.cluster.ClusterSpec;
import dev.hearth.domain.cluster.Concessions;
import dev.hearth.domain.platform.MoreCopies;
import dev.hearth.domain.platform.PlatformSpec;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.node.K3sCertificate;
import dev.hearth.text.Texts;
import dev.hearth.ui.Workbench;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.Spec;
import picocli.CommandLine.UnmatchedArgumentException;

/** {@code hearth}: without a command the window opens. */
@Command(
        name = "hearth",
        mixinStandardHelpOptions = true,
        versionProvider = HearthVersion.class,
        subcommands = {KitCommand.class, SnapshotCommand.class},
        description = "Turns a few Linux machines at home into a k3s HA cluster. Without a command the window opens.",
        exitCodeOnExecutionException = ExitCodes.FAILED)
public final class HearthCommand implements Callable<Integer> {
    /**
     * What says before anything is changed that these are not the machines of the plan, or that another Hearth is at
     * work on them.
     */
    private static final Set<ProblemCode> REFUSALS = EnumSet.of(
            ProblemCode.CLUSTER_IS_ANOTHER,
            ProblemCode.NODE_FOREIGN_K3S,
            ProblemCode.SERVER_BEGAN_ANEW,
            ProblemCode.SSH_HOST_KEY_CHANGED,
            ProblemCode.CLUSTER_BUSY,
            ProblemCode.CLUSTER_LOCK_STALE,
            ProblemCode.JOURNAL_BUSY,
            ProblemCode.NODE_NOT_IN_PLAN);

    private static final Set<ProblemCode> NO_PLAN =
            EnumSet.of(ProblemCode.PLAN_FILE_UNREADABLE, ProblemCode.STORE_NEWER);

    static final String DRY_RUN = "--dry-run";
    static final String DRY_RUN_HELP = "only show what would be done. Exit code 2: something";

    private final Supplier<? extends Workbench> home;
    private final Supplier<? extends Workbench> practice;
    private final Window window;

    @Spec
    CommandSpec spec = CommandSpec.create();

    @Option(
            names = "--self-check",
            description =
                    "uses every part of this installation once, without a display, and says what is broken. Changes nothing")
    boolean selfCheck;

    @Option(names = "--self-check-commands", description = "the same without the window")
    boolean selfCheckCommands;

    @Parameters(arity = "0..1", paramLabel = "FILE", description = "a plan file: the window opens with it")
    @Nullable
    Path plan;

    /**
     * @param home makes the workbench of the real home
     * @param practice makes the workbench of a new practice homelab
     */
    public HearthCommand(Supplier<? extends Workbench> home, Supplier<? extends Workbench> practice, Window window) {
        this.home = home;
        this.practice = practice;
        this.window = window;
    }

    /**
     * Ready to be executed. When a command is typed, it alone is made of its annotations: to make them all takes longer
     * than the quickest of them runs.
     *
     * @param typed what follows the program's name
     */
    public CommandLine line(String... typed) {
        for (Method method : CommandLine.getCommandMethods(HearthCommand.class, null)) {
            Command command = method.getAnnotation(Command.class);
            if (typed.length > 0 && command.name().equals(typed[0])) {
                return alone(command.name(), new CommandLine(method));
            }
        }
        for (Class<?> group : HearthCommand.class.getAnnotation(Command.class).subcommands()) {
            String name = group.getAnnotation(Command.class).name();
            if (typed.length > 0 && name.equals(typed[0])) {
                return alone(name, new CommandLine(group));
            }
        }
        return telling(strict(new CommandLine(this)));
    }

    private CommandLine alone(String name, CommandLine command) {
        spec = CommandSpec.wrapWithoutInspection(this).name("hearth");
        CommandLine line = new CommandLine(spec);
        spec.addSubcommand(name, command);
        return telling(strict(line));
    }

    /**
     * What cannot be read has the same exit code everywhere: picocli's own, 2, is an answer of {@code status} and
     * {@code plan}.
     */
    private static CommandLine strict(CommandLine line) {
        line.getCommandSpec().exitCodeOnInvalidInput(ExitCodes.USAGE);
        line.getSubcommands().values().forEach(HearthCommand::strict);
        return line;
    }

    /** A program that typed something wrong finds that among the events; the help is for people. */
    private static CommandLine telling(CommandLine line) {
        CommandLine.IParameterExceptionHandler people = line.getParameterExceptionHandler();
        return line.setParameterExceptionHandler((wrong, typed) -> {
            if (List.of(typed).contains(Terminal.JSON)) {
                line.getOut()
                        .println(new EventJson()
                                .line(
                                        Instant.now(),
                                        Problem.blocking(
                                                ProblemCode.COMMAND_NOT_UNDERSTOOD,
                                                Map.of("found", String.valueOf(wrong.getMessage())))));
            }
            return people.handleParseException(wrong, typed);
        });
    }

    @Override
    public Integer call() {
        if (selfCheck || selfCheckCommands) {
            return open(new Opening.SelfCheck(spec.commandLine().getOut(), selfCheck));
        } else if (plan == null) {
            return open(new Opening.Home());
        } else if (!Files.isRegularFile(plan)) {
            // A command that was mistyped, as likely as a file that is not there.
            throw new UnmatchedArgumentException(spec.commandLine(), List.of(plan.toString())) {
                @Override
                public String getMessage() {
                    return "There is no command and no plan file '"
                            + getUnmatched().getFirst() + "'";
                }
            };
        }
        return open(new Opening.Plan(plan));
    }

    private int open(Opening opening) {
        try {
            return window.open(opening);
        } catch (ProblemException e) {
            terminal().problem(e.problem());
            return ExitCodes.FAILED;
        }
    }

    @Command(
            name = "plan",
            mixinStandardHelpOptions = true,
            description = "Shows what would be done. Exit code 0: nothing, 2: changes.")
    int plan(@Mixin PlanInput input) {
        return onPlan(input, false, run -> run.look(ExitCodes.CHANGES));
    }

    @Command(
            name = "apply",
            mixinStandardHelpOptions = true,
            description = "Builds the cluster, or brings it to what the plan says.")
    int apply(@Mixin PlanInput input, @Mixin ChangeOptions after) {
        return onPlan(input, true, after.then(run -> new WaysIn(run, terminal()).after(run.apply())));
    }

    @Command(
            name = "repair",
            mixinStandardHelpOptions = true,
            description = "Brings a cluster that stands to what the plan says. Never begins one.")
    int repair(
            @Mixin PlanInput input,
            @Mixin ChangeOptions after,
            @Option(
                            names = "--new-sealing-key",
                            description =
                                    "makes another key for Sealed Secrets, too, and writes the recovery kit with it")
                    boolean newKey,
            @Option(names = DRY_RUN, description = DRY_RUN_HELP) boolean dryRun) {
        return onPlan(input, !dryRun, after.then(run -> new Aftercare(run, terminal()).repair(newKey, dryRun)));
    }

    @Command(
            name = "adopt",
            mixinStandardHelpOptions = true,
            description =
                    "Writes a plan file of a cluster that other hands made. Looks, and changes nothing. Exit code 2: the plan lacks something.")
    int adopt(@Mixin Adopt adopt) {
        return guarded(home, bench -> adopt.on(bench, terminal()));
    }

    @Command(
            name = "export",
            mixinStandardHelpOptions = true,
            description =
                    "Writes the plan of a new cluster as a shell script that builds it without Hearth. Asks no machine.")
    int export(@Mixin Export export) {
        return guarded(home, bench -> export.on(bench, terminal()));
    }

    @Command(
            name = "status",
            mixinStandardHelpOptions = true,
            exitCodeOnExecutionException = ExitCodes.FINDINGS,
            description =
                    "Asks a cluster how it is. Exit code 0: healthy, 1: degraded, 2: broken, 3: it could not be asked.")
    int status(
            @Mixin PlanInput input,
            @Option(
                            names = "--steps",
                            description =
                                    "looks at every step on every machine, too; what is not as planned is degraded")
                    boolean steps) {
        return steps ? onPlan(input, false, PlanRun::status) : onCluster(input, PlanRun::works);
    }

    @Command(
            name = "practice",
            mixinStandardHelpOptions = true,
            description = "Builds a cluster on a simulated homelab.")
    int practice(
            @Option(names = "--headless", description = "without a window, as text") boolean headless,
            @Option(names = "--json", description = "events as JSON lines") boolean json) {
        return headless
                ? on(practice, bench -> practiceSpec(bench), true, KeyOptions.acceptingNew(), json, PlanRun::apply)
                : open(new Opening.Practice());
    }

    @Command(
            name = "add-node",
            mixinStandardHelpOptions = true,
            description = "Adds a node to the plan file, shows what would be done, and does it.")
    int addNode(
            @Mixin PlanInput input,
            @Mixin NewNode node,
            @Mixin ChangeOptions after,
            @Option(
                            names = "--accept-firewall-rules",
                            description = "let the firewalls of the other nodes get the rules that it needs there")
                    boolean acceptRules) {
        return on(
                home,
                bench -> input.read(
                        node.in(bench.planFiles().read(input.file())), bench, terminal(), PlanInput.Needs.PLATFORM),
                false,
                input.keys,
                input.json,
                after.then(run -> {
                    PlatformSpec platform = run.spec().platform();
                    if (platform != null) {
                        // a node joins without the repository, too
                        var _ = keys(run.bench(), input.keys).trust(platform.git());
                    }
                    return new Aftercare(run, terminal()).add(node, input.file(), acceptRules);
                }));
    }

    @Command(
            name = "remove-node",
            mixinStandardHelpOptions = true,
            description = "Takes a node out of the cluster: pods, etcd member, k3s, plan file.")
    int removeNode(
            @Mixin PlanInput input,
            @Mixin ChangeOptions after,
            @Parameters(index = "1", paramLabel = "NODE", description = "its name") String node,
            @Option(names = "--confirm", paramLabel = "NODE", description = "its name once more") @Nullable
                    String confirm,
            @Option(names = "--accept-quorum", description = "go on although fewer servers may fail afterwards")
                    boolean acceptQuorum,
            @Option(
                            names = "--accept-volume-loss",
                            description = "go on although volumes are on its disk alone, and lost with it")
                    boolean acceptVolumes,
            @Option(names = DRY_RUN, description = DRY_RUN_HELP) boolean dryRun) {
        return onStanding(
                input,
                PlanInput.Needs.NODES,
                after.then(run -> new Aftercare(run, terminal())
                        .remove(
                                input.file(),
                                node,
                                new Aftercare.Consent(confirm, dryRun),
                                new Concessions(acceptQuorum, acceptVolumes))));
    }

    @Command(
            name = "uninstall",
            mixinStandardHelpOptions = true,
            description = "Removes k3s and all that Hearth wrote from all nodes. The cluster is gone then.")
    int uninstall(
            @Mixin PlanInput input,
            @Mixin ChangeOptions after,
            @Option(names = "--confirm", paramLabel = "CLUSTER", description = "the cluster's name") @Nullable
                    String confirm,
            @Option(names = DRY_RUN, description = DRY_RUN_HELP) boolean dryRun) {
        return onStanding(
                input,
                PlanInput.Needs.NODES,
                after.then(run -> new Aftercare(run, terminal()).uninstall(new Aftercare.Consent(confirm, dryRun))));
    }

    @Command(
            name = "upgrade",
            mixinStandardHelpOptions = true,
            description = "Brings k3s to the planned patch: a snapshot of etcd, then one node at a time.")
    int upgrade(
            @Mixin PlanInput input,
            @Mixin ChangeOptions after,
            @Option(names = DRY_RUN, description = DRY_RUN_HELP) boolean dryRun) {
        return onStanding(
                input, PlanInput.Needs.NODES, after.then(run -> new Aftercare(run, terminal()).upgrade(dryRun)));
    }

    @Command(
            name = "drill",
            mixinStandardHelpOptions = true,
            description = "Moves the shared address to another server and measures how long the API is silent.")
    int drill(@Mixin PlanInput input, @Mixin ChangeOptions after) {
        return onStanding(input, PlanInput.Needs.NODES, after.then(run -> new Aftercare(run, terminal()).drill()));
    }

    @Command(
            name = "copies",
            mixinStandardHelpOptions = true,
            description =
                    "From three nodes on: what there could be more copies of. Shows prepared commits. Exit code 2: there are some.")
    int copies(
            @Mixin PlanInput input,
            @Option(
                            names = "--push",
                            paramLabel = "WHAT",
                            description =
                                    "makes that commit and pushes it (argocd: asks for it in FILE): ${COMPLETION-CANDIDATES}")
                    MoreCopies.@Nullable What push,
            @Option(names = "--ignore", paramLabel = "WHAT", description = "never offers it again for this cluster")
                    MoreCopies.@Nullable What ignore) {
        // a refusal is written down here
        boolean asksRepository = push != null || ignore == null;
        return alone(input, asksRepository, run -> new CopiesOffer(run, terminal()).answer(input.file(), push, ignore));
    }

    int checkKit(PlanInput input, Path kit) {
        return onStanding(input, PlanInput.Needs.KIT, run -> new Aftercare(run, terminal()).checkKit(kit));
    }

    int onSnapshots(PlanInput input, Function<Aftercare, Work> work) {
        return onStanding(
                input,
                PlanInput.Needs.NODES,
                run -> work.apply(new Aftercare(run, terminal())).on(run));
    }

    private int onStanding(PlanInput input, PlanInput.Needs needs, Work work) {
        return on(
                home, bench -> input.read(bench, terminal(), needs), needs.repository(), input.keys, input.json, work);
    }

    private Optional<ClusterSpec> practiceSpec(Workbench bench) {
        Checked checked = bench.check(bench.firstDraft());
        checked.problems().forEach(terminal()::problem);
        return Optional.ofNullable(checked.spec());
    }

    /** Without a word to any node. */
    private int alone(PlanInput input, boolean asksRepository, Work work) {
        return guarded(home, bench -> {
            Optional<ClusterSpec> read = input.alone(bench, terminal());
            if (read.isEmpty()) {
                return ExitCodes.USAGE;
            }
            boolean open =
                    !asksRepository || opensRepository(bench, input, read.get().platform());
            return open ? work.on(new PlanRun(bench, terminal(), read.get(), input.json)) : unable();
        });
    }

    private boolean opensRepository(Workbench bench, PlanInput input, @Nullable PlatformSpec platform)
            throws ProblemException, InterruptedException {
        if (platform == null) {
            return true;
        }
        AskedSecrets.at(bench, terminal()).repository(platform.git());
        return keys(bench, input.keys).trust(platform.git());
    }

    private HostKeys keys(Workbench bench, KeyOptions options) {
        return new HostKeys(bench.hosts(), terminal(), options, System.console());
    }

    /**
     * As {@link #alone}; where this computer has no kubeconfig of the cluster that holds, its servers are asked for it,
     * and people for what opens these.
     */
    private int onCluster(PlanInput input, Work work) {
        return guarded(home, bench -> {
            Optional<ClusterSpec> read = input.alone(bench, terminal());
            if (read.isEmpty()) {
                return ExitCodes.USAGE;
            }
            boolean open = opensCluster(bench, bench.kubeconfig(read.get().name()));
            if (!open) {
                AskedSecrets.at(bench, terminal()).nodes(read.get().nodes());
                open = keys(bench, input.keys).trustAll(read.get(), false);
            }
            return open ? work.on(new PlanRun(bench, terminal(), read.get(), input.json)) : unable();
        });
    }

    private static boolean opensCluster(Workbench bench, Path kubeconfig) throws ProblemException {
        return bench.kubeconfigs().authority(kubeconfig).isPresent()
                && K3sCertificate.ended(
                                bench.kubeconfigs().load(kubeconfig),
                                kubeconfig.toString(),
                                bench.clock().instant())
                        .isEmpty();
    }

    private int onPlan(PlanInput input, boolean keep, Work work) {
        return on(
                home,
                bench -> input.read(bench, terminal(), keep ? PlanInput.Needs.PLATFORM : PlanInput.Needs.LOOK),
                true,
                input.keys,
                input.json,
                run -> keep ? keeping(run, input, work) : work.on(run));
    }

    private int keeping(PlanRun run, PlanInput input, Work work) throws ProblemException, InterruptedException {
        ClusterDraft read = run.bench().planFiles().read(input.file()).draft();
        Optional<Problem> closed = new KitProof(run.bench(), run.spec()).against(read);
        closed.ifPresent(terminal()::problem);
        int code = closed.isPresent()
                ? ExitCodes.FINDINGS
                : work.on(run.keeping(new KeptPlan(run.bench().clusters(), read)));
        if (code == ExitCodes.OK) {
            GivenSecrets.keep(run.bench(), run.spec(), read, terminal());
        }
        return code;
    }

    /** @param repository whether it speaks to the repository, too */
    private int on(
            Supplier<? extends Workbench> source,
            Reading reading,
            boolean repository,
            KeyOptions keys,
            boolean json,
            Work work) {
        return guarded(source, bench -> {
            Optional<ClusterSpec> read = reading.of(bench);
            if (read.isEmpty()) {
                return ExitCodes.USAGE;
            }
            return keys(bench, keys).trustAll(read.get(), repository)
                    ? work.on(new PlanRun(bench, terminal(), read.get(), json))
                    : unable();
        });
    }

    private int guarded(Supplier<? extends Workbench> source, OnBench work) {
        try (Workbench bench = source.get()) {
            return work.on(bench);
        } catch (ProblemException e) {
            terminal().problem(e.problem());
            return NO_PLAN.contains(e.problem().code())
                    ? ExitCodes.USAGE
                    : REFUSALS.contains(e.problem().code()) ? ExitCodes.FINDINGS : unable();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return ExitCodes.CANCELLED;
        }
    }

    private Terminal terminal() {
        return new Terminal(
                spec.commandLine().getOut(),
                spec.commandLine().getErr(),
                Texts.in(Locale.getDefault()),
                typed().hasMatchedOption(Terminal.JSON));
    }

    /** Of a command that could not do its work: 1 of {@code status} is an answer. */
    private int unable() {
        return typed().commandSpec().exitCodeOnExecutionException();
    }

    private ParseResult typed() {
        ParseResult typed = spec.commandLine().getParseResult();
        while (typed.hasSubcommand()) {
            typed = typed.subcommand();
        }
        return typed;
    }

    /** Opens the window and returns the exit code when it is closed. */
    public interface Window {
        int open(Opening opening) throws ProblemException;
    }

    private interface Reading {
        Optional<ClusterSpec> of(Workbench bench) throws ProblemException, InterruptedException;
    }

    private interface OnBench {
        int on(Workbench bench) throws ProblemException, InterruptedException;
    }

    interface Work {
        int on(PlanRun run) throws ProblemException, InterruptedException;
    }
}
