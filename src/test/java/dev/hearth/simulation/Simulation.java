// SPDX-License-Identifier: Apache-2.0
package dev.hearth.simulation;

import dev.hearth.bootstrap.PracticeAdapters;
import dev.hearth.domain.cluster.ClusterDraft;
import dev.hearth.simulator.SimulatedHomelab;
import dev.hearth.simulator.fixture.DeterministicScheduler;
import dev.hearth.simulator.model.GroundTruth;
import dev.hearth.simulator.model.GroundTruth.Machine;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.ExecutionException;

/**
 * Draws one history of {@link Operations} and {@link Faults} from a seed, and checks the {@link Invariants} after every
 * event. It then ends all faults and recovers the cluster as the manual says.
 */
final class Simulation {
    private static final int EVENTS = 7;
    private static final boolean TRACE = Boolean.getBoolean("hearth.trace");

    final SimulatedHomelab homelab;
    final Workstation workstation;
    final Faults faults = new Faults(this);
    private final Operations operations = new Operations(this);
    private final SplittableRandom random;
    private final List<String> history;

    /** A command that was interrupted, and that a repair cannot finish. */
    private Optional<Command> unfinished = Optional.empty();

    /** An older snapshot lists copies that may be gone, and the user has to sort those out. */
    private boolean hasRestoredOlderState;

    private Simulation(
            SimulatedHomelab homelab, Workstation workstation, SplittableRandom random, List<String> history) {
        this.homelab = homelab;
        this.workstation = workstation;
        this.random = random;
        this.history = history;
    }

    /**
     * Plays the history of a seed and returns its events, or throws an error that lists them. With a negative seed, the
     * user also runs a database and a Longhorn volume.
     */
    static List<String> play(long seed, Path folder) throws Exception {
        SplittableRandom random = new SplittableRandom(seed);
        List<StartingPoint> starts = List.of(StartingPoint.values());
        StartingPoint start = starts.get(random.nextInt(starts.size()));
        List<String> history = new ArrayList<>(List.of("start with " + start));
        DeterministicScheduler scheduler = new DeterministicScheduler();
        try (PracticeAdapters adapters = PracticeAdapters.create(scheduler)) {
            Workstation workstation = start.copyInto(adapters, Files.createTempDirectory(folder, "seed"));
            return scheduler.run(
                    seed, () -> new Simulation(adapters.homelab(), workstation, random, history).playEvents(seed < 0));
        } catch (ExecutionException e) {
            throw new AssertionError(
                    "Seed %d: %s%n  %s%nReplay it with -Dhearth.seed=%d -Dhearth.trace=true"
                            .formatted(seed, e.getCause().getMessage(), String.join("\n  ", history), seed),
                    e.getCause());
        }
    }

    private List<String> playEvents(boolean withReplicatedStorage) throws Exception {
        for (int event = 0; event < EVENTS; event++) {
            Apps.use(homelab.world());
            if (withReplicatedStorage) {
                Apps.useReplicatedStorage(homelab.world());
            }
            operations.rememberPlan();
            if (chance(35) && faults.playOne()) {
                homelab.clock().sleep(CommandRun.SETTLING_TIME);
            } else {
                operations.playOne();
            }
            observe(Command.of("status"));
        }
        recover();
        if (withReplicatedStorage && !hasRestoredOlderState) {
            homelab.clock().sleep(Duration.ofMinutes(3));
            Invariants.copiesComeBack(truth());
        }
        return history;
    }

    private void recover() throws Exception {
        faults.endAll();
        homelab.clock().sleep(CommandRun.SETTLING_TIME);
        if (unfinished.isPresent()) {
            run(unfinished.get());
        }
        // After an uninstall, the simulator still lists the Node of a machine that was wiped before it.
        if (!truth().hasCluster() || truth().machines(Machine::hasEtcdData).isEmpty()) {
            workstation.reuseRecoveryKit();
            run(Command.of("apply"));
        } else if (haveMostServersLostTheirMembership()) {
            Machine survivor = truth().machines(Machine::hasEtcdData).getFirst();
            run(Command.of("snapshot restore", "now@" + survivor.name(), "--confirm", Workstation.CLUSTER));
        }
        Outcome repair = repair();
        while (faults.moveOldEtcdDataAside(repair)) {
            homelab.clock().sleep(CommandRun.SETTLING_TIME);
            repair = repair();
        }
        Invariants.repairConverges(
                repair,
                observe(Command.of("repair", "--dry-run")),
                observe(Command.of("status")),
                Apps.NAMES.stream()
                        .filter(app -> Apps.isDeployed(homelab.world(), app))
                        .toList());
    }

    private Outcome repair() throws Exception {
        return run(faults.hasLostDisk() ? Command.of("repair", "--accept-volume-loss") : Command.of("repair"));
    }

    /** Returns whether etcd needs a reset, because its members were reinstalled or have other IPs. */
    private boolean haveMostServersLostTheirMembership() {
        GroundTruth truth = truth();
        int intact = truth.machines(machine -> machine.member() && machine.hasEtcdData() && !machine.moved())
                .size();
        return intact <= truth.voters().size() / 2;
    }

    /** Runs a command after its dry run, perhaps with a disturbance. The user usually runs an interrupted one again. */
    void operate(Command command) throws Exception {
        Disturbance disturbance = drawDisturbance();
        if (disturbance instanceof Disturbance.None) {
            Outcome outcome = run(command);
            if (!outcome.succeeded() && chance(40)) {
                faults.endAll();
                homelab.clock().sleep(CommandRun.SETTLING_TIME);
            }
            return;
        }
        Outcome outcome = run(workstation, command, disturbance);
        if (outcome.disturbed() && !outcome.succeeded() && chance(70)) {
            if (disturbance instanceof Disturbance.PowerCut cut) {
                faults.restorePower(cut.machine());
                homelab.clock().sleep(CommandRun.SETTLING_TIME);
            }
            run(command);
        }
    }

    private Disturbance drawDisturbance() {
        // Most commands make few changes, and a build makes more than a hundred.
        int afterChanges = random.nextInt(pick(List.of(4, 8, 8, 16, 16, 32, 64)));
        return switch (random.nextInt(10)) {
            case 0, 1, 2 -> new Disturbance.Kill(afterChanges);
            case 3 ->
                new Disturbance.PowerCut(afterChanges, pick(truth().machines()).name());
            case 4 ->
                new Disturbance.LostConnection(afterChanges, chance(50), Duration.ofSeconds(pick(List.of(0, 20, 900))));
            default -> new Disturbance.None();
        };
    }

    private Outcome run(Command command) throws Exception {
        Optional<Command> preview = command.dryRun();
        if (preview.isEmpty()) {
            return run(workstation, command, new Disturbance.None());
        }
        Outcome dryRun = observe(preview.get());
        Outcome outcome = run(workstation, command, new Disturbance.None());
        Invariants.realRunDoesWhatDryRunListed(dryRun, outcome);
        return outcome;
    }

    /** Runs a read-only command, which the history omits unless it breaks an invariant. */
    Outcome observe(Command command) throws Exception {
        Outcome outcome = run(workstation, command, new Disturbance.None());
        history.removeLast();
        return outcome;
    }

    Outcome run(Workstation computer, Command command, Disturbance disturbance) throws Exception {
        Outcome outcome = computer.run(command, disturbance);
        note(describe(outcome));
        if (TRACE) {
            outcome.changes().forEach(change -> System.out.println("    changed: " + change));
            outcome.events("step-would-act", "step-unknown", "step-acting", "step-failed", "problem")
                    .forEach(event -> System.out.println("    " + event));
        }
        Invariants.check(outcome, faults::isOnUnmountedDisk);
        if (!command.isReadOnly()) {
            hasRestoredOlderState |= command.is("snapshot restore")
                    && !command.arguments().getFirst().startsWith("now@");
            trackUnfinished(outcome);
            faults.onCommandEnded(outcome);
        }
        return outcome;
    }

    private void trackUnfinished(Outcome outcome) {
        Command command = outcome.command();
        boolean builds = command.is("apply") && !outcome.before().hasCluster();
        if (outcome.succeeded()) {
            unfinished = unfinished.filter(earlier -> !command.is(earlier.name(), "uninstall"));
        } else if ((builds || command.is("snapshot restore", "uninstall"))
                && !outcome.remoteChanges().isEmpty()) {
            unfinished = Optional.of(command);
        }
    }

    private static String describe(Outcome outcome) {
        String result = outcome.wasKilled()
                ? "killed"
                        + (outcome.changes().isEmpty()
                                ? ""
                                : " after " + outcome.changes().getLast())
                : "exit " + outcome.exitCode() + (outcome.succeeded() ? "" : " " + outcome.problemCodes());
        return "hearth %s%s -> %d changes, %s"
                .formatted(
                        outcome.command(),
                        outcome.disturbed() && !outcome.wasKilled() ? " with " + outcome.disturbance() : "",
                        outcome.remoteChanges().size(),
                        result);
    }

    void note(String event) {
        history.add(event);
        if (TRACE) {
            System.out.println(homelab.clock().now() + " " + event);
        }
    }

    GroundTruth truth() {
        return GroundTruth.of(homelab.world());
    }

    ClusterDraft plan() {
        return workstation.plan();
    }

    boolean chance(int percent) {
        return random.nextInt(100) < percent;
    }

    <T> T pick(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
