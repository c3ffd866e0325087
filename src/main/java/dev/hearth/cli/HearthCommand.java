// SPDX-License-Identifier: Apache-2.0
package dev.hearth.cli;

import dev.hearth.adapter.storage.EventJson;
import dev.hearth.domain.cluster.AcceptedRisks;
import dev.hearth.domain.cluster.ClusterDraft;
import dev.hearth.domain.cluster.ClusterSpec;
import dev.hearth.domain.cluster.ValidationResult;
import dev.hearth.domain.platform.PlatformSpec;
import dev.hearth.domain.platform.ReplicaIncrease;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.i18n.Texts;
import dev.hearth.node.K3sCertificateExpiry;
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

/** The {@code hearth} command. Without a subcommand it opens the window. */
@Command(
        name = "hearth",
        mixinStandardHelpOptions = true,
        versionProvider = VersionProvider.class,
        subcommands = {RecoveryKitCommand.class, SnapshotCommand.class},
        description = "Turns a few Linux machines at home into a k3s HA cluster. Without a command the window opens.",
        exitCodeOnExecutionException = ExitCodes.FAILED)
public final class HearthCommand implements Callable<Integer> {
    /**
     * Problems, raised before any change, that mean that the nodes do not match the plan or that another Hearth
     * instance is working on them.
     */
    private static final Set<ProblemCode> REFUSAL_CODES = EnumSet.of(
            ProblemCode.CLUSTER_IS_ANOTHER,
            ProblemCode.NODE_FOREIGN_K3S,
            ProblemCode.SERVER_BEGAN_ANEW,
            ProblemCode.SSH_HOST_KEY_CHANGED,
            ProblemCode.CLUSTER_BUSY,
            ProblemCode.CLUSTER_LOCK_STALE,
            ProblemCode.JOURNAL_BUSY,
            ProblemCode.NODE_NOT_IN_PLAN);

    private static final Set<ProblemCode> INVALID_PLAN_CODES =
            EnumSet.of(ProblemCode.PLAN_FILE_UNREADABLE, ProblemCode.STORE_NEWER);

    static final String DRY_RUN = "--dry-run";
    static final String DRY_RUN_HELP = "only show what would be done. Exit code 2: something";

    private final Supplier<? extends Workbench> realWorkbench;
    private final Supplier<? extends Workbench> practiceWorkbench;
    private final WindowOpener windowOpener;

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
     * Creates the command.
     *
     * @param realWorkbench creates the real workbench
     * @param practiceWorkbench creates a workbench on a new simulated homelab
     */
    public HearthCommand(
            Supplier<? extends Workbench> realWorkbench,
            Supplier<? extends Workbench> practiceWorkbench,
            WindowOpener windowOpener) {
        this.realWorkbench = realWorkbench;
        this.practiceWorkbench = practiceWorkbench;
        this.windowOpener = windowOpener;
    }

    /**
     * Returns a command line that is ready to execute.
     *
     * <p>If the arguments name a subcommand, only that one is built from its annotations, because building all of them
     * takes longer than the fastest commands take to run.
     *
     * @param args the program arguments
     */
    public CommandLine createCommandLine(String... args) {
        for (Method method : CommandLine.getCommandMethods(HearthCommand.class, null)) {
            Command command = method.getAnnotation(Command.class);
            if (args.length > 0 && command.name().equals(args[0])) {
                return withSingleSubcommand(command.name(), new CommandLine(method));
            }
        }
        for (Class<?> group : HearthCommand.class.getAnnotation(Command.class).subcommands()) {
            String name = group.getAnnotation(Command.class).name();
            if (args.length > 0 && name.equals(args[0])) {
                return withSingleSubcommand(name, new CommandLine(group));
            }
        }
        return addJsonErrorHandler(setUsageExitCode(new CommandLine(this)));
    }

    private CommandLine withSingleSubcommand(String name, CommandLine command) {
        spec = CommandSpec.wrapWithoutInspection(this).name("hearth");
        CommandLine commandLine = new CommandLine(spec);
        spec.addSubcommand(name, command);
        return addJsonErrorHandler(setUsageExitCode(commandLine));
    }

    /**
     * Sets the exit code for invalid input on all commands. The picocli default, 2, is a regular result of
     * {@code status} and {@code plan}.
     */
    private static CommandLine setUsageExitCode(CommandLine commandLine) {
        commandLine.getCommandSpec().exitCodeOnInvalidInput(ExitCodes.USAGE);
        commandLine.getSubcommands().values().forEach(HearthCommand::setUsageExitCode);
        return commandLine;
    }

    /** With {@code --json}, reports invalid input as an event in addition to the usage help. */
    private static CommandLine addJsonErrorHandler(CommandLine commandLine) {
        CommandLine.IParameterExceptionHandler defaultHandler = commandLine.getParameterExceptionHandler();
        return commandLine.setParameterExceptionHandler((exception, args) -> {
            if (List.of(args).contains(Terminal.JSON_OPTION)) {
                commandLine
                        .getOut()
                        .println(new EventJson()
                                .toLine(
                                        Instant.now(),
                                        Problem.blocking(
                                                ProblemCode.COMMAND_NOT_UNDERSTOOD,
                                                Map.of("found", String.valueOf(exception.getMessage())))));
            }
            return defaultHandler.handleParseException(exception, args);
        });
    }

    @Override
    public Integer call() {
        if (selfCheck || selfCheckCommands) {
            return openWindow(new WindowRequest.SelfCheck(spec.commandLine().getOut(), selfCheck));
        } else if (plan == null) {
            return openWindow(new WindowRequest.Welcome());
        } else if (!Files.isRegularFile(plan)) {
            // A mistyped command is as likely as a missing file.
            throw new UnmatchedArgumentException(spec.commandLine(), List.of(plan.toString())) {
                @Override
                public String getMessage() {
                    return "There is no command and no plan file '"
                            + getUnmatched().getFirst() + "'";
                }
            };
        }
        return openWindow(new WindowRequest.PlanFile(plan));
    }

    private int openWindow(WindowRequest request) {
        try {
            return windowOpener.open(request);
        } catch (ProblemException e) {
            terminal().printProblem(e.problem());
            return ExitCodes.FAILED;
        }
    }

    @Command(
            name = "plan",
            mixinStandardHelpOptions = true,
            description = "Shows what would be done. Exit code 0: nothing, 2: changes.")
    int plan(@Mixin PlanOptions input) {
        return runWithPlan(input, false, run -> run.showPlan(ExitCodes.CHANGES));
    }

    @Command(
            name = "apply",
            mixinStandardHelpOptions = true,
            description = "Builds the cluster, or brings it to what the plan says.")
    int apply(@Mixin PlanOptions input, @Mixin ChangeOptions changeOptions) {
        return runWithPlan(
                input,
                true,
                changeOptions.applyTo(run -> new AccessInstructions(run, terminal()).printIfSuccessful(run.apply())));
    }

    @Command(
            name = "repair",
            mixinStandardHelpOptions = true,
            description = "Brings a cluster that stands to what the plan says. Never begins one.")
    int repair(
            @Mixin PlanOptions input,
            @Mixin ChangeOptions changeOptions,
            @Option(
                            names = "--new-sealing-key",
                            description =
                                    "makes another key for Sealed Secrets, too, and writes the recovery kit with it")
                    boolean newKey,
            @Option(names = DRY_RUN, description = DRY_RUN_HELP) boolean dryRun) {
        return runWithPlan(
                input,
                !dryRun,
                changeOptions.applyTo(run -> new MaintenanceCommands(run, terminal()).repair(newKey, dryRun)));
    }

    @Command(
            name = "adopt",
            mixinStandardHelpOptions = true,
            description =
                    "Writes a plan file of a cluster that other hands made. Looks, and changes nothing. Exit code 2: the plan lacks something.")
    int adopt(@Mixin AdoptCommand adopt) {
        return withWorkbench(realWorkbench, workbench -> adopt.execute(workbench, terminal()));
    }

    @Command(
            name = "export",
            mixinStandardHelpOptions = true,
            description =
                    "Writes the plan of a new cluster as a shell script that builds it without Hearth. Asks no machine.")
    int export(@Mixin ExportCommand export) {
        return withWorkbench(realWorkbench, workbench -> export.execute(workbench, terminal()));
    }

    @Command(
            name = "status",
            mixinStandardHelpOptions = true,
            exitCodeOnExecutionException = ExitCodes.FINDINGS,
            description =
                    "Asks a cluster how it is. Exit code 0: healthy, 1: degraded, 2: broken, 3: it could not be asked.")
    int status(
            @Mixin PlanOptions input,
            @Option(
                            names = "--steps",
                            description =
                                    "looks at every step on every machine, too; what is not as planned is degraded")
                    boolean steps) {
        return steps
                ? runWithPlan(input, false, PlanRunner::printHealthAndDrift)
                : runWithKubeconfig(input, PlanRunner::printHealth);
    }

    @Command(
            name = "practice",
            mixinStandardHelpOptions = true,
            description = "Builds a cluster on a simulated homelab.")
    int practice(
            @Option(names = "--headless", description = "without a window, as text") boolean headless,
            @Option(names = "--json", description = "events as JSON lines") boolean json) {
        return headless
                ? runWithTrustedHosts(
                        practiceWorkbench,
                        workbench -> practiceSpec(workbench),
                        true,
                        HostKeyOptions.acceptingNew(),
                        json,
                        PlanRunner::apply)
                : openWindow(new WindowRequest.Practice());
    }

    @Command(
            name = "add-node",
            mixinStandardHelpOptions = true,
            description = "Adds a node to the plan file, shows what would be done, and does it.")
    int addNode(
            @Mixin PlanOptions input,
            @Mixin NewNodeOptions node,
            @Mixin ChangeOptions changeOptions,
            @Option(
                            names = "--accept-firewall-rules",
                            description = "let the firewalls of the other nodes get the rules that it needs there")
                    boolean acceptRules) {
        return runWithTrustedHosts(
                realWorkbench,
                workbench -> input.read(
                        node.addTo(workbench.planFiles().read(input.file())),
                        workbench,
                        terminal(),
                        PlanOptions.RequiredSecrets.PLATFORM),
                false,
                input.hostKeyOptions,
                input.json,
                changeOptions.applyTo(run -> {
                    PlatformSpec platform = run.spec().platform();
                    if (platform != null) {
                        // A node can join without the repository.
                        var _ = hostKeyTrust(run.workbench(), input.hostKeyOptions)
                                .trust(platform.git());
                    }
                    return new MaintenanceCommands(run, terminal()).addNode(node, input.file(), acceptRules);
                }));
    }

    @Command(
            name = "remove-node",
            mixinStandardHelpOptions = true,
            description = "Takes a node out of the cluster: pods, etcd member, k3s, plan file.")
    int removeNode(
            @Mixin PlanOptions input,
            @Mixin ChangeOptions changeOptions,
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
        return runOnExistingCluster(
                input,
                PlanOptions.RequiredSecrets.NODES,
                changeOptions.applyTo(run -> new MaintenanceCommands(run, terminal())
                        .removeNode(
                                input.file(),
                                node,
                                new MaintenanceCommands.Confirmation(confirm, dryRun),
                                new AcceptedRisks(acceptQuorum, acceptVolumes))));
    }

    @Command(
            name = "uninstall",
            mixinStandardHelpOptions = true,
            description = "Removes k3s and all that Hearth wrote from all nodes. The cluster is gone then.")
    int uninstall(
            @Mixin PlanOptions input,
            @Mixin ChangeOptions changeOptions,
            @Option(names = "--confirm", paramLabel = "CLUSTER", description = "the cluster's name") @Nullable
                    String confirm,
            @Option(names = DRY_RUN, description = DRY_RUN_HELP) boolean dryRun) {
        return runOnExistingCluster(
                input,
                PlanOptions.RequiredSecrets.NODES,
                changeOptions.applyTo(run -> new MaintenanceCommands(run, terminal())
                        .uninstall(new MaintenanceCommands.Confirmation(confirm, dryRun))));
    }

    @Command(
            name = "upgrade",
            mixinStandardHelpOptions = true,
            description = "Brings k3s to the planned patch: a snapshot of etcd, then one node at a time.")
    int upgrade(
            @Mixin PlanOptions input,
            @Mixin ChangeOptions changeOptions,
            @Option(names = DRY_RUN, description = DRY_RUN_HELP) boolean dryRun) {
        return runOnExistingCluster(
                input,
                PlanOptions.RequiredSecrets.NODES,
                changeOptions.applyTo(run -> new MaintenanceCommands(run, terminal()).upgrade(dryRun)));
    }

    @Command(
            name = "drill",
            mixinStandardHelpOptions = true,
            description = "Moves the shared address to another server and measures how long the API is silent.")
    int drill(@Mixin PlanOptions input, @Mixin ChangeOptions changeOptions) {
        return runOnExistingCluster(
                input,
                PlanOptions.RequiredSecrets.NODES,
                changeOptions.applyTo(run -> new MaintenanceCommands(run, terminal()).runFailoverDrill()));
    }

    @Command(
            name = "copies",
            mixinStandardHelpOptions = true,
            description =
                    "From three nodes on: what there could be more copies of. Shows prepared commits. Exit code 2: there are some.")
    int copies(
            @Mixin PlanOptions input,
            @Option(
                            names = "--push",
                            paramLabel = "WHAT",
                            description =
                                    "makes that commit and pushes it (argocd: asks for it in FILE): ${COMPLETION-CANDIDATES}")
                    ReplicaIncrease.@Nullable Target push,
            @Option(names = "--ignore", paramLabel = "WHAT", description = "never offers it again for this cluster")
                    ReplicaIncrease.@Nullable Target ignore) {
        // Ignoring a suggestion is recorded locally.
        boolean needsRepository = push != null || ignore == null;
        return runWithoutNodes(
                input, needsRepository, run -> new CopiesCommand(run, terminal()).execute(input.file(), push, ignore));
    }

    int checkRecoveryKit(PlanOptions input, Path kit) {
        return runOnExistingCluster(
                input,
                PlanOptions.RequiredSecrets.RECOVERY_KIT,
                run -> new MaintenanceCommands(run, terminal()).checkRecoveryKit(kit));
    }

    int runSnapshotCommand(PlanOptions input, Function<MaintenanceCommands, PlanAction> action) {
        return runOnExistingCluster(
                input,
                PlanOptions.RequiredSecrets.NODES,
                run -> action.apply(new MaintenanceCommands(run, terminal())).execute(run));
    }

    private int runOnExistingCluster(PlanOptions input, PlanOptions.RequiredSecrets needs, PlanAction action) {
        return runWithTrustedHosts(
                realWorkbench,
                workbench -> input.read(workbench, terminal(), needs),
                needs.needsRepository(),
                input.hostKeyOptions,
                input.json,
                action);
    }

    private Optional<ClusterSpec> practiceSpec(Workbench workbench) {
        ValidationResult validation = workbench.check(workbench.initialDraft());
        validation.problems().forEach(terminal()::printProblem);
        return Optional.ofNullable(validation.spec());
    }

    /** Runs an action without contacting any node. */
    private int runWithoutNodes(PlanOptions input, boolean needsRepository, PlanAction action) {
        return withWorkbench(realWorkbench, workbench -> {
            Optional<ClusterSpec> validSpec = input.readWithoutPrompting(workbench, terminal());
            if (validSpec.isEmpty()) {
                return ExitCodes.USAGE;
            }
            boolean accessible = !needsRepository
                    || prepareRepositoryAccess(workbench, input, validSpec.get().platform());
            return accessible
                    ? action.execute(new PlanRunner(workbench, terminal(), validSpec.get(), input.json))
                    : failureExitCode();
        });
    }

    private boolean prepareRepositoryAccess(Workbench workbench, PlanOptions input, @Nullable PlatformSpec platform)
            throws ProblemException, InterruptedException {
        if (platform == null) {
            return true;
        }
        SecretPrompter.create(workbench, terminal()).promptForGit(platform.git());
        return hostKeyTrust(workbench, input.hostKeyOptions).trust(platform.git());
    }

    private HostKeyTrust hostKeyTrust(Workbench workbench, HostKeyOptions options) {
        return new HostKeyTrust(workbench.hosts(), terminal(), options, System.console());
    }

    /**
     * Like {@link #runWithoutNodes(PlanOptions, boolean, PlanAction)}, but if the workstation has no valid kubeconfig,
     * prompts for the SSH credentials that are needed to fetch it from a server.
     */
    private int runWithKubeconfig(PlanOptions input, PlanAction action) {
        return withWorkbench(realWorkbench, workbench -> {
            Optional<ClusterSpec> validSpec = input.readWithoutPrompting(workbench, terminal());
            if (validSpec.isEmpty()) {
                return ExitCodes.USAGE;
            }
            boolean accessible = hasValidKubeconfig(
                    workbench, workbench.kubeconfig(validSpec.get().name()));
            if (!accessible) {
                SecretPrompter.create(workbench, terminal())
                        .promptForNodes(validSpec.get().nodes());
                accessible = hostKeyTrust(workbench, input.hostKeyOptions).trustAll(validSpec.get(), false);
            }
            return accessible
                    ? action.execute(new PlanRunner(workbench, terminal(), validSpec.get(), input.json))
                    : failureExitCode();
        });
    }

    private static boolean hasValidKubeconfig(Workbench workbench, Path kubeconfig) throws ProblemException {
        return workbench.kubeconfigs().caFingerprint(kubeconfig).isPresent()
                && K3sCertificateExpiry.checkExpired(
                                workbench.kubeconfigs().load(kubeconfig),
                                kubeconfig.toString(),
                                workbench.clock().instant())
                        .isEmpty();
    }

    private int runWithPlan(PlanOptions input, boolean storePlan, PlanAction action) {
        return runWithTrustedHosts(
                realWorkbench,
                workbench -> input.read(
                        workbench,
                        terminal(),
                        storePlan ? PlanOptions.RequiredSecrets.PLATFORM : PlanOptions.RequiredSecrets.DRY_RUN),
                true,
                input.hostKeyOptions,
                input.json,
                run -> storePlan ? runAndStorePlan(run, input, action) : action.execute(run));
    }

    private int runAndStorePlan(PlanRunner run, PlanOptions input, PlanAction action)
            throws ProblemException, InterruptedException {
        ClusterDraft draft = run.workbench().planFiles().read(input.file()).draft();
        Optional<Problem> kitProblem = new RecoveryKitPrecheck(run.workbench(), run.spec()).findProblem(draft);
        kitProblem.ifPresent(terminal()::printProblem);
        int exitCode = kitProblem.isPresent()
                ? ExitCodes.FINDINGS
                : action.execute(
                        run.withPlanUpdate(new StoredPlanUpdate(run.workbench().clusters(), draft)));
        if (exitCode == ExitCodes.OK) {
            CliSecrets.updateKeychain(run.workbench(), run.spec(), draft, terminal());
        }
        return exitCode;
    }

    /**
     * Reads the spec, verifies the host keys and runs an action.
     *
     * @param needsRepository whether the action also accesses the Git repository
     */
    private int runWithTrustedHosts(
            Supplier<? extends Workbench> workbenchFactory,
            SpecReader specReader,
            boolean needsRepository,
            HostKeyOptions hostKeyOptions,
            boolean json,
            PlanAction action) {
        return withWorkbench(workbenchFactory, workbench -> {
            Optional<ClusterSpec> validSpec = specReader.read(workbench);
            if (validSpec.isEmpty()) {
                return ExitCodes.USAGE;
            }
            return hostKeyTrust(workbench, hostKeyOptions).trustAll(validSpec.get(), needsRepository)
                    ? action.execute(new PlanRunner(workbench, terminal(), validSpec.get(), json))
                    : failureExitCode();
        });
    }

    private int withWorkbench(Supplier<? extends Workbench> workbenchFactory, WorkbenchAction action) {
        try (Workbench workbench = workbenchFactory.get()) {
            return action.execute(workbench);
        } catch (ProblemException e) {
            terminal().printProblem(e.problem());
            return INVALID_PLAN_CODES.contains(e.problem().code())
                    ? ExitCodes.USAGE
                    : REFUSAL_CODES.contains(e.problem().code()) ? ExitCodes.FINDINGS : failureExitCode();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return ExitCodes.CANCELLED;
        }
    }

    private Terminal terminal() {
        return new Terminal(
                spec.commandLine().getOut(),
                spec.commandLine().getErr(),
                Texts.forLocale(Locale.getDefault()),
                parsedCommand().hasMatchedOption(Terminal.JSON_OPTION));
    }

    /**
     * Returns the exit code for a command that could not run. It varies because 1 is a regular result of
     * {@code status}.
     */
    private int failureExitCode() {
        return parsedCommand().commandSpec().exitCodeOnExecutionException();
    }

    private ParseResult parsedCommand() {
        ParseResult parsed = spec.commandLine().getParseResult();
        while (parsed.hasSubcommand()) {
            parsed = parsed.subcommand();
        }
        return parsed;
    }

    /** Opens the window and returns the exit code once it is closed. */
    public interface WindowOpener {
        int open(WindowRequest request) throws ProblemException;
    }

    private interface SpecReader {
        Optional<ClusterSpec> read(Workbench workbench) throws ProblemException, InterruptedException;
    }

    private interface WorkbenchAction {
        int execute(Workbench workbench) throws ProblemException, InterruptedException;
    }

    interface PlanAction {
        int execute(PlanRunner run) throws ProblemException, InterruptedException;
    }
}
