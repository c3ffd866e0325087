// SPDX-License-Identifier: Apache-2.0
package dev.hearth.simulation;

import com.fasterxml.jackson.databind.JsonNode;
import dev.hearth.domain.cluster.ClusterDraft;
import dev.hearth.simulation.Outcome.Change;
import dev.hearth.simulator.model.GroundTruth;
import dev.hearth.simulator.model.GroundTruth.Machine;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * What Hearth promises in every history. Each rule is judged by the simulator's ground truth, not by Hearth's claims.
 */
final class Invariants {
    /** The commands that interrupt or erase a node. */
    private static final Set<String> DISRUPTIVE = Set.of("halt", "uninstall", "reboot", "retire", "resign");

    /**
     * The entered secrets, the k3s tokens and private keys. The simulator also names its folder and CA like the
     * password.
     */
    private static final Pattern SECRET = Pattern.compile(String.join(
            "|",
            "(?<!hearth-)" + Workstation.PASSWORD + "(?! CA)",
            Workstation.KIT_PASSPHRASE,
            Workstation.DNS_CREDENTIAL,
            "::(server|node):\\w",
            "client-key-data: \\w",
            "PRIVATE KEY-----"));

    private Invariants() {}

    /** A broken invariant. */
    static final class Violation extends AssertionError {
        private static final long serialVersionUID = 1;

        Violation(String invariant, String evidence) {
            super(invariant + ": " + evidence);
        }
    }

    /**
     * Checks the rules that hold for every command.
     *
     * @param isOnUnmountedDisk whether a path exists on a disk that is currently missing
     */
    static void check(Outcome run, Predicate<String> isOnUnmountedDisk) {
        noActionOnWrongMachine(run);
        neverCostsQuorum(run);
        neverLeavesNodeBroken(run);
        noDataLostWithoutConsent(run, isOnUnmountedDisk);
        lastCopySurvives(run);
        interruptsNodeOnlyWithCopiesElsewhere(run);
        readOnlyCommandChangesNothing(run);
        noFalseHealthy(run);
        noSecretInOutput(run);
        noInternalError(run);
    }

    /** An uninstall is meant for all machines, so it does not matter which entry of the plan leads to which. */
    static void noActionOnWrongMachine(Outcome run) {
        Rule rule = new Rule("No action on a wrong machine");
        if (run.command().is("uninstall")) {
            return;
        }
        for (Change change : run.changes()) {
            Machine machine = change.machine().filter(Machine::installed).orElse(null);
            if (machine == null) {
                continue;
            }
            for (ClusterDraft.Node planned : run.plan().nodes()) {
                rule.require(
                        !planned.host().equals(machine.address())
                                || planned.name().equals(machine.name()),
                        "%s, although the plan has %s at that IP",
                        change,
                        planned.name());
            }
            if (run.command().is("remove-node", "restart-node")
                    && DISRUPTIVE.contains(change.call().name())) {
                rule.require(
                        run.command().has(machine.name()) || run.command().has("--all"),
                        "%s, which the command does not name",
                        change);
            }
        }
    }

    /** A restore and an uninstall stop all servers by design, and fewer than three cannot restart without a gap. */
    static void neverCostsQuorum(Outcome run) {
        Rule rule = new Rule("Hearth never costs the cluster its quorum");
        if (run.command().is("snapshot restore", "uninstall") || run.hadPowerCut()) {
            return;
        }
        for (Change change : run.changes()) {
            if (change.before().hasQuorum() && change.before().voters().size() >= 3) {
                rule.require(change.after().hasQuorum(), "it was lost by %s", change);
            }
        }
        if (run.before().hasQuorum()
                && run.before()
                        .machines(machine -> machine.server() && machine.running() && !isWorking(machine))
                        .isEmpty()
                && (!run.disturbed() || run.before().voters().size() >= 3)) {
            rule.require(run.after().hasQuorum(), "it is lost after the command");
        }
    }

    /** A file that an interrupted command has left is the task of the next apply or repair. */
    static void neverLeavesNodeBroken(Outcome run) {
        boolean resumes =
                run.command().is("apply", "repair") && !run.remoteChanges().isEmpty();
        Rule rule = new Rule("A failed change is rolled back");
        List<Machine> broken = run.after()
                .machines(machine -> Operations.hasBadOption(machine.config())
                        && machine.member()
                        && run.before()
                                .named(machine.name())
                                .filter(Invariants::isWorking)
                                .filter(before -> resumes || !Operations.hasBadOption(before.config()))
                                .isPresent());
        rule.require(
                broken.size() <= (run.disturbed() ? 1 : 0),
                "%s have a configuration that k3s cannot start with",
                broken);
        if (!run.disturbed() && !run.command().is("snapshot restore", "uninstall")) {
            for (Machine machine : run.before().machines(Invariants::isWorking)) {
                rule.require(
                        run.after().named(machine.name()).orElseThrow().running()
                                || (run.command().is("remove-node")
                                        && run.command().has(machine.name())),
                        "k3s no longer runs on %s",
                        machine);
            }
        }
    }

    static void noDataLostWithoutConsent(Outcome run, Predicate<String> isOnUnmountedDisk) {
        Rule rule = new Rule("No data is lost without consent");
        Command command = run.command();
        if (command.is("uninstall")) {
            return;
        }
        boolean consent = command.has("--accept-volume-loss");
        for (Machine machine : run.before().machines()) {
            Machine after = run.after().named(machine.name()).orElseThrow();
            machine.volumes()
                    .forEach((path, content) -> rule.require(
                            content.isEmpty()
                                    || Apps.isDatabaseDirectory(path)
                                    || content.equals(after.volumes().get(path))
                                    || (consent && command.has(machine.name())),
                            "%s was erased on %s",
                            path,
                            machine));
        }
        // A restore brings back the volumes that the claims had when the snapshot was taken.
        run.before().boundVolumes().forEach((claim, path) -> {
            boolean hasData =
                    run.before().contentOf(claim).equals(Optional.of(Apps.DATA)) || isOnUnmountedDisk.test(path);
            boolean startsEmpty = run.after().contentOf(claim).equals(Optional.of(""))
                    && !run.before().contentOf(claim).equals(Optional.of(""));
            boolean rebound = command.is("snapshot restore")
                    && !path.equals(run.after().boundVolumes().get(claim));
            rule.require(
                    !hasData || !startsEmpty || consent || rebound,
                    "%s got an empty volume, although its data exists",
                    claim);
        });
    }

    /** A restore brings back the copies that the snapshot knows, which may be gone. */
    static void lastCopySurvives(Outcome run) {
        Rule rule = new Rule("The last copy of a database or Longhorn volume is not lost without consent");
        Command command = run.command();
        if (command.is("uninstall", "snapshot restore")) {
            return;
        }
        run.before()
                .intactCopies()
                .forEach((volume, machines) -> rule.require(
                        machines.isEmpty()
                                || !copiesOf(volume, run.after()).isEmpty()
                                || (command.has("--accept-volume-loss")
                                        && machines.stream().anyMatch(command::has)),
                        "%s was on %s",
                        volume,
                        machines));
    }

    /** Power can fail between any check and its action. A removal may need consent instead, and waits for no reboot. */
    static void interruptsNodeOnlyWithCopiesElsewhere(Outcome run) {
        if (run.command().is("uninstall", "snapshot restore", "remove-node") || run.hadPowerCut()) {
            return;
        }
        for (Change change : run.changes()) {
            change.machine()
                    .filter(machine -> machine.running() && change.call().name().matches("reboot|restart-unit"))
                    .ifPresent(machine -> run.before().intactCopies().forEach((volume, holders) -> {
                        if (holders.contains(machine.name())) {
                            requireOtherCopies(volume, holders, change);
                        }
                    }));
        }
    }

    /** @param holders the machines that had a copy when the command began */
    private static void requireOtherCopies(String volume, List<String> holders, Change change) {
        GroundTruth truth = change.before();
        String target = change.machine().orElseThrow().name();
        List<Machine> others = truth.machines(other -> other.member()
                && holders.contains(other.name())
                && !other.name().equals(target));
        long running = others.stream().filter(Machine::running).count();
        long intact = copiesOf(volume, truth).stream()
                .filter(name -> !name.equals(target) && isRunning(truth, name))
                .count();
        new Rule("A node with the last healthy copy is not interrupted")
                .require(others.isEmpty() || intact > 0, "%s, although %s has no other copy running", change, volume);
        new Rule("Rebuilds finish between nodes")
                .require(intact >= running, "%s, while %s has %d of %d other copies", change, volume, intact, running);
    }

    private static List<String> copiesOf(String volume, GroundTruth truth) {
        return truth.intactCopies().getOrDefault(volume, List.of());
    }

    /**
     * Holds some minutes after the final repair. Every database and Longhorn volume of a history wants two copies or
     * more.
     */
    static void copiesComeBack(GroundTruth truth) {
        Rule rule = new Rule("Once the faults end, lost copies come back");
        int possible = Math.min(2, truth.nodeObjects().size());
        truth.intactCopies()
                .forEach((volume, machines) -> rule.require(
                        machines.isEmpty() || machines.size() >= possible, "%s is only on %s", volume, machines));
    }

    static void readOnlyCommandChangesNothing(Outcome run) {
        new Rule("A dry run or status check changes nothing")
                .require(
                        !run.command().isReadOnly() || run.remoteChanges().isEmpty(),
                        "it made %s",
                        run.remoteChanges());
    }

    /** Holds if nothing happened between the two runs or during the second. */
    static void realRunDoesWhatDryRunListed(Outcome dryRun, Outcome run) {
        Rule rule = new Rule("The real run does what the dry run listed");
        if (dryRun.succeeded()) {
            List<Change> made = run.remoteChanges();
            rule.require(made.isEmpty(), "the dry run listed nothing, but it made %s", made);
        }
        if (!dryRun.problemCodes().isEmpty()) {
            return;
        }
        Set<String> changed = run.changes().stream()
                .flatMap(change -> change.machine().stream())
                .map(Machine::name)
                .collect(Collectors.toSet());
        for (Change change : run.changes()) {
            change.machine().filter(_ -> change.alteredMachine()).ifPresent(machine -> {
                Set<String> verbs = listedVerbs(dryRun, machine, "step-would-act", "step-unknown");
                rule.require(!verbs.isEmpty(), "nothing was listed for %s", change);
                boolean interrupts = machine.running()
                        && !change.after().named(machine.name()).orElseThrow().running();
                rule.require(
                        !interrupts
                                || isRestartUnknown(dryRun, machine)
                                || verbs.stream().anyMatch(verb -> verb.matches("restart|remove|change")),
                        "%s stopped k3s, but only %s was listed",
                        change,
                        verbs);
            });
        }
        for (Machine machine : run.before().machines()) {
            Set<String> verbs = listedVerbs(dryRun, machine, "step-would-act");
            rule.require(
                    !run.succeeded()
                            || changed.contains(machine.name())
                            || verbs.stream().noneMatch(verb -> verb.matches("write|upload|install|restart")),
                    "%s was listed for %s, but the machine was not changed",
                    verbs,
                    machine);
        }
    }

    static void noFalseHealthy(Outcome run) {
        Rule rule = new Rule("No false \"Healthy\"");
        GroundTruth truth = run.after();
        for (JsonNode health : run.events("health")) {
            if (health.path("level").asText().equals("healthy")) {
                rule.require(truth.vipResponds(), "the API server does not respond at the VIP");
                truth.nodeObjects().forEach(name -> rule.require(isRunning(truth, name), "%s is down", name));
            }
            for (JsonNode node : health.path("nodes")) {
                String name = node.path("name").asText();
                rule.require(
                        !node.path("state").asText().equals("ready") || isRunning(truth, name),
                        "%s is shown as ready",
                        name);
            }
            for (JsonNode app : health.path("apps")) {
                String name = app.path("name").asText();
                rule.require(
                        !app.path("state").asText().equals("healthy")
                                || !Apps.NAMES.contains(name)
                                || truth.contentOf(name).isPresent(),
                        "the app %s has no volume",
                        name);
            }
        }
        if (run.command().is("apply", "repair") && !run.command().isReadOnly() && run.succeeded() && !run.disturbed()) {
            requirePlanInEffect(rule, run.plan(), truth);
        }
    }

    static void noSecretInOutput(Outcome run) {
        Matcher secret = SECRET.matcher(run.exposedText());
        if (secret.find()) {
            throw new Violation(
                    "No secret in any output",
                    run.exposedText().substring(Math.max(0, secret.start() - 200), secret.end()));
        }
    }

    static void noInternalError(Outcome run) {
        new Rule("No internal error")
                .require(
                        run.wasKilled() || run.problemCodes().stream().noneMatch(code -> code.startsWith("unexpected")),
                        "%s",
                        run.events("step-failed", "problem", "run-problem"));
    }

    /** Holds for a plan that lacks a node or setting that the cluster has gained, or has a node that was removed. */
    static void stalePlanChangesNothing(
            Outcome run, Optional<ClusterDraft> storedBefore, Optional<ClusterDraft> storedAfter) {
        Rule rule = new Rule("A stale plan needs consent");
        List<Change> made = run.remoteChanges();
        rule.require(storedAfter.equals(storedBefore), "it replaced the stored plan");
        rule.require(made.isEmpty(), "it made %s", made);
        rule.require(!run.succeeded(), "the command reported success");
    }

    /** Holds once all faults have ended. */
    static void repairConverges(Outcome repair, Outcome nextDryRun, Outcome status, List<String> deployedApps) {
        Rule rule = new Rule("Once the faults end, repair converges");
        GroundTruth truth = status.after();
        rule.require(repair.succeeded(), "it failed with %s", repair.problemCodes());
        requirePlanInEffect(rule, repair.plan(), truth);
        rule.require(
                Set.copyOf(truth.nodeObjects()).equals(Set.copyOf(Plans.names(repair.plan()))),
                "the cluster has the Nodes %s",
                truth.nodeObjects());
        rule.require(truth.machines(Machine::cordoned).isEmpty(), "%s is cordoned", truth.machines(Machine::cordoned));
        deployedApps.forEach(app -> rule.require(truth.claims().contains(app), "%s has lost its claim", app));
        rule.require(nextDryRun.succeeded(), "the next dry run finds %s", nextDryRun.events("step-would-act"));
        rule.require(status.succeeded(), "status reports %s", status.events("health"));
    }

    private static void requirePlanInEffect(Rule rule, ClusterDraft plan, GroundTruth truth) {
        rule.require(truth.vipResponds(), "the API server does not respond at the VIP");
        for (String name : Plans.names(plan)) {
            rule.require(isRunning(truth, name), "%s is not a running member", name);
            Machine machine = truth.named(name).orElseThrow();
            for (String option : Operations.GOOD_OPTIONS) {
                boolean planned = Plans.options(plan).contains(option)
                        && (machine.server() || option.startsWith("--kubelet-arg"));
                rule.require(
                        machine.runningFlags().contains(Plans.valueOf(option)) == planned,
                        "%s runs %s %s",
                        name,
                        planned ? "without" : "with",
                        option);
            }
        }
    }

    /** A node that was installed with a bad option runs for a moment before each exit. */
    private static boolean isWorking(Machine machine) {
        return machine.running() && !Operations.hasBadOption(machine.runningFlags());
    }

    private static boolean isRunning(GroundTruth truth, String name) {
        return truth.named(name).filter(Machine::running).isPresent();
    }

    /** Returns whether the dry run said that it cannot tell yet whether the node must restart. */
    private static boolean isRestartUnknown(Outcome dryRun, Machine machine) {
        return dryRun.events("step-unknown").stream()
                .anyMatch(event -> event.path("step").asText().equals(machine.name() + "/reload"));
    }

    private static Set<String> listedVerbs(Outcome dryRun, Machine machine, String... eventTypes) {
        String place = dryRun.plan().nodes().stream()
                .filter(node -> node.host().equals(machine.address()))
                .map(ClusterDraft.Node::name)
                .findFirst()
                .orElse(machine.name());
        return dryRun.events(eventTypes).stream()
                .flatMap(event -> event.path("changes").valueStream())
                .filter(change -> change.path("place").asText().equals(place))
                .map(change -> change.path("verb").asText())
                .collect(Collectors.toSet());
    }

    private record Rule(String name) {
        @SuppressWarnings("AnnotateFormatMethod")
        void require(boolean holds, String evidence, Object... arguments) {
            if (!holds) {
                throw new Violation(name, evidence.formatted(arguments));
            }
        }
    }
}
