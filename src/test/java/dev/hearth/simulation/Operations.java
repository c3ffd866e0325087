// SPDX-License-Identifier: Apache-2.0
package dev.hearth.simulation;

import com.fasterxml.jackson.databind.JsonNode;
import dev.hearth.domain.cluster.ClusterDraft;
import dev.hearth.domain.cluster.DownloadSources;
import dev.hearth.domain.release.K3sVersion;
import dev.hearth.domain.release.Releases;
import dev.hearth.simulator.model.GroundTruth;
import dev.hearth.simulator.model.GroundTruth.Machine;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** What the user does with Hearth, whether or not it is wise in the current state. */
final class Operations {
    static final List<String> GOOD_OPTIONS = List.of("--kubelet-arg=max-pods=150", "--kube-apiserver-arg=event-ttl=2h");

    /** Options that are well-formed, but with which k3s does not start. */
    private static final List<String> BAD_OPTIONS =
            List.of("--kubelet-arg=no-such-flag=1", "--kube-apiserver-arg=audit-policy-file=/missing");

    private final Simulation simulation;
    private final List<ClusterDraft> earlierPlans = new ArrayList<>();

    Operations(Simulation simulation) {
        this.simulation = simulation;
    }

    static boolean hasBadOption(String config) {
        return BAD_OPTIONS.stream().map(Plans::valueOf).anyMatch(config::contains);
    }

    void playOne() throws Exception {
        if (!simulation.truth().hasCluster()) {
            earlierPlans.clear();
            simulation.workstation.reuseRecoveryKit();
            operate("apply");
            return;
        }
        // An entry that appears twice is twice as likely.
        List<Event> events = List.of(
                this::addNode,
                this::addNode,
                this::removeNode,
                this::removeNode,
                this::replaceNode,
                this::changeOption,
                this::applyBadOption,
                this::applyStalePlan,
                this::applyStalePlan,
                this::upgrade,
                this::restart,
                this::restore,
                this::restore,
                this::restoreOntoNewMachines,
                () -> operate("snapshot take"),
                () -> operate("apply"),
                () -> operate("repair"),
                () -> simulation.chance(40) && operate("uninstall", "--confirm", Workstation.CLUSTER));
        while (!simulation.pick(events).tryPlay()) {
            // Draw again.
        }
    }

    /** Keeps a copy of the plan file, as a backup or a second computer does. */
    void rememberPlan() throws Exception {
        ClusterDraft plan = simulation.plan();
        if (simulation.faults.hasCorrectNodes(plan)
                && !hasBadOption(Plans.options(plan).toString())
                && !earlierPlans.contains(plan)) {
            earlierPlans.add(plan);
        }
    }

    private boolean addNode() throws Exception {
        List<String> planned = Plans.names(simulation.plan());
        List<Machine> spares =
                simulation.truth().machines(machine -> !machine.installed() && !planned.contains(machine.name()));
        if (spares.isEmpty()) {
            return false;
        }
        Machine spare = simulation.pick(spares);
        String role = simulation.pick(List.of("server", "agent"));
        return operate("add-node", "--name", spare.name(), "--host", spare.address(), "--role", role);
    }

    private boolean removeNode() throws Exception {
        String name = simulation.pick(Plans.names(simulation.plan()));
        Command command = Command.of("remove-node", name, "--confirm", name);
        command = simulation.chance(80) ? command.with("--accept-quorum") : command;
        simulation.operate(simulation.chance(60) ? command.with("--accept-volume-loss") : command);
        return true;
    }

    private boolean replaceNode() throws Exception {
        if (!simulation.faults.reinstallMachine()) {
            return false;
        }
        simulation.homelab.clock().sleep(CommandRun.SETTLING_TIME);
        return operate("repair");
    }

    private boolean changeOption() throws Exception {
        toggle(simulation.pick(GOOD_OPTIONS));
        return operate("apply");
    }

    private boolean applyBadOption() throws Exception {
        String option = simulation.pick(BAD_OPTIONS);
        toggle(option);
        operate("apply");
        if (simulation.chance(75)) {
            simulation.faults.removeBadOptions();
        }
        return true;
    }

    private void toggle(String option) throws Exception {
        simulation.workstation.editPlan(plan -> Plans.toggle(plan, option));
        simulation.note((Plans.options(simulation.plan()).contains(option) ? "add " : "remove ") + option);
    }

    private boolean applyStalePlan() throws Exception {
        ClusterDraft current = simulation.plan();
        GroundTruth truth = simulation.truth();
        List<ClusterDraft> stale = earlierPlans.stream()
                .filter(plan -> simulation.faults.hasCorrectNodes(plan) && isStale(plan, current, truth))
                .toList();
        if (stale.isEmpty() || !simulation.faults.hasCorrectNodes(current)) {
            return false;
        }
        ClusterDraft plan = simulation.pick(stale);
        boolean elsewhere = simulation.chance(40);
        Workstation computer =
                elsewhere ? simulation.workstation.otherComputer(plan) : simulation.workstation.withCopy(plan);
        simulation.note("use an old plan with %s %s%s"
                .formatted(Plans.names(plan), Plans.options(plan), elsewhere ? " on another computer" : ""));
        Optional<ClusterDraft> stored = computer.storedPlan();
        Outcome outcome = simulation.run(
                computer, Command.of(simulation.pick(List.of("apply", "repair"))), new Disturbance.None());
        Invariants.stalePlanChangesNothing(outcome, stored, computer.storedPlan());
        return true;
    }

    private static boolean isStale(ClusterDraft plan, ClusterDraft current, GroundTruth truth) {
        boolean lacksNode = Plans.names(current).stream()
                .anyMatch(name ->
                        truth.nodeObjects().contains(name) && !Plans.names(plan).contains(name));
        boolean hasRemovedNode = Plans.names(plan).stream()
                .anyMatch(name -> !truth.nodeObjects().contains(name)
                        && !Plans.names(current).contains(name));
        boolean lacksOption = Plans.options(current).stream()
                .filter(option -> !Plans.options(plan).contains(option))
                .anyMatch(option -> truth.machines().stream()
                        .anyMatch(machine ->
                                machine.running() && machine.runningFlags().contains(Plans.valueOf(option))));
        return lacksNode || hasRemovedNode || lacksOption;
    }

    private boolean upgrade() throws Exception {
        Releases current = simulation.homelab.artifacts().loadReleases(DownloadSources.upstream());
        K3sVersion old = K3sVersion.parse(current.k3s().version()).orElseThrow();
        String next = new K3sVersion(old.major(), old.minor(), old.patch() + 1, 1).toString();
        simulation.homelab.setBundledReleases(
                new Releases(current.k3s().withVersion(next).orElseThrow(), current.kubeVip(), current.components()));
        if (simulation.chance(30)) {
            String name = simulation.pick(simulation.truth().machines()).name();
            simulation.note("k3s " + next + " cannot start on " + name);
            simulation.homelab.world().findNode(name).orElseThrow().service().failWithVersion(next);
        }
        return operate("upgrade");
    }

    private boolean restart() throws Exception {
        return operate(
                "restart-node", simulation.chance(30) ? "--all" : simulation.pick(Plans.names(simulation.plan())));
    }

    private boolean restore() throws Exception {
        List<JsonNode> snapshots =
                simulation.observe(Command.of("snapshot list")).events("snapshot");
        return !snapshots.isEmpty()
                && operate(
                        "snapshot restore",
                        simulation.pick(snapshots).path("name").asText(),
                        "--confirm",
                        Workstation.CLUSTER);
    }

    private boolean restoreOntoNewMachines() throws Exception {
        String file = "/backups/home-etcd-snapshot.age";
        if (!simulation.faults.hasCorrectNodes(simulation.plan())) {
            return false;
        }
        Command download = Command.of("snapshot download", "--output", file);
        if (simulation
                .run(simulation.workstation, download, new Disturbance.None())
                .succeeded()) {
            simulation.faults.reinstallAllMachines();
            simulation.homelab.clock().sleep(CommandRun.SETTLING_TIME);
            operate("snapshot restore", "--from", file, "--confirm", Workstation.CLUSTER);
        }
        return true;
    }

    private boolean operate(String name, String... arguments) throws Exception {
        simulation.operate(Command.of(name, arguments));
        return true;
    }
}
