// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.nodes.preflight;

import dev.hearth.domain.cluster.ClusterDraft;
import dev.hearth.domain.cluster.ClusterSpec;
import dev.hearth.domain.cluster.NodeSpec;
import dev.hearth.domain.cluster.PreflightDecisions;
import dev.hearth.domain.cluster.StepOrder;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.port.Preflight;
import dev.hearth.port.Preflight.Finding;
import dev.hearth.port.Preflight.RemediationOffer;
import dev.hearth.port.Preflight.Report;
import dev.hearth.port.Preflight.Status;
import dev.hearth.ui.draft.DraftModel;
import dev.hearth.ui.hostkey.HostKeyConfirmation;
import dev.hearth.ui.page.nodes.ssh.NodeConnectionStatus;
import dev.hearth.ui.page.nodes.ssh.SshProblemFields;
import dev.hearth.ui.wizard.BackgroundTask;
import dev.hearth.ui.wizard.PageContext;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;

/**
 * Runs the preflight checks on all nodes and holds their state: not run, running, or finished with findings and a
 * timestamp.
 */
public final class PreflightViewModel {
    /** The check that logs in to the node. All others depend on it. */
    private static final String SSH = "ssh";

    private final PageContext context;
    private final DraftModel model;
    private final HostKeyConfirmation hostKeyCheck;
    private final FindingFieldMapper fields;
    private final Preflight checks;
    private Optional<BackgroundTask> running = Optional.empty();
    private Runnable onFinished = () -> {};
    private final ReadOnlyObjectWrapper<State> state = new ReadOnlyObjectWrapper<>(State.NONE);

    public PreflightViewModel(
            PageContext context, HostKeyConfirmation hostKeyCheck, SshProblemFields fields, Preflight checks) {
        this.checks = checks;
        this.context = context;
        this.model = context.draft();
        this.hostKeyCheck = hostKeyCheck;
        this.fields = new FindingFieldMapper(fields);
        state.addListener((observable, oldValue, newValue) -> publishProblems());
        model.draftProperty().addListener((observable, oldValue, newValue) -> publishProblems());
        // Invalidate the report after a run, because a run changes the nodes and remediates findings.
        model.lastRunProperty()
                .addListener((observable, oldValue, newValue) ->
                        state.set(new State(state.get().phase(), state.get().report(), Optional.empty())));
    }

    public ReadOnlyObjectProperty<State> stateProperty() {
        return state.getReadOnlyProperty();
    }

    /**
     * Checks all nodes, after asking the user to confirm unknown host keys. Afterwards, the callback runs on the FX
     * thread.
     */
    public void start(ClusterSpec spec, Runnable callback) {
        if (running.isPresent()) {
            return;
        }
        BackgroundTask work = new BackgroundTask(context.background(), context.ui());
        running = Optional.of(work);
        state.set(new State(Phase.RUNNING, state.get().report(), state.get().checkedSpec()));
        onFinished = callback;
        hostKeyCheck.ensureTrusted(spec.nodes(), work, trusted -> work.run(() -> inspect(spec, work)));
    }

    /** Replaces the callback of the running checks. Returns false if none are running. */
    public boolean setOnFinished(Runnable next) {
        onFinished = next;
        return running.isPresent();
    }

    /** Stops the checks and restores the previous state. */
    public boolean stop() {
        if (running.isEmpty()) {
            return false;
        }
        running.get().cancel();
        running = Optional.empty();
        hostKeyCheck.withdrawCancelled();
        State before = state.get();
        state.set(new State(
                before.report().isEmpty() ? Phase.NOT_RUN : Phase.FINISHED, before.report(), before.checkedSpec()));
        return true;
    }

    /** Discards the report when another cluster is opened. */
    public void reset() {
        stop();
        state.set(State.NONE);
    }

    private void inspect(ClusterSpec spec, BackgroundTask work) {
        try {
            Report report = checks.inspect(spec);
            work.publish(() -> {
                running = Optional.empty();
                model.occupancyProperty().set(model.occupancyProperty().get().merge(report.scanResult()));
                state.set(new State(Phase.FINISHED, Optional.of(report), Optional.of(spec)));
                onFinished.run();
            });
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /**
     * Returns whether the last report applies to the current draft. Accepting findings or selecting remediations
     * afterwards does not invalidate the report.
     */
    public boolean isResultCurrent() {
        return state.get().phase() == Phase.FINISHED
                && state.get().checkedSpec().isPresent()
                && state.get()
                        .checkedSpec()
                        .map(PreflightViewModel::checkedPart)
                        .equals(model.controlPlaneSpec().map(PreflightViewModel::checkedPart));
    }

    /** Returns whether the report is current and has no unresolved findings. */
    public boolean hasPassed() {
        return isResultCurrent() && unresolvedFindings().isEmpty();
    }

    /** Returns the findings that block the build, or an empty list if there is no preflight report yet. */
    public List<Finding> unresolvedFindings() {
        return state.get()
                .report()
                .map(report -> report.unresolved(decisions()))
                .orElse(List.of());
    }

    /** Returns the blocking problems, each attached to a field of this page or to {@link FindingFieldMapper#CHECKS}. */
    public List<Problem> problems() {
        return isResultCurrent()
                ? unresolvedFindings().stream()
                        .flatMap(finding -> Optional.ofNullable(finding.problem()).stream()
                                .map(problem -> attachToFields(finding).stream()
                                        .filter(FindingFieldMapper::isOnNodesPage)
                                        .findFirst()
                                        .orElse(problem.withField(FindingFieldMapper.CHECKS))))
                        .toList()
                : List.of();
    }

    private void publishProblems() {
        model.reportProblems(
                "checks",
                isResultCurrent()
                        ? unresolvedFindings().stream()
                                .flatMap(finding -> attachToFields(finding).stream())
                                .toList()
                        : List.of());
    }

    private List<Problem> attachToFields(Finding finding) {
        return state.get()
                .checkedSpec()
                .map(spec -> fields.attachToFields(finding, model.get(), spec))
                .orElse(List.of());
    }

    /** Returns the findings grouped by check, with blocking groups first and otherwise in catalogue order. */
    public List<Group> groups() {
        Map<String, List<Finding>> byCheck = new LinkedHashMap<>();
        state.get()
                .report()
                .ifPresent(report -> report.findings()
                        .forEach(finding -> byCheck.computeIfAbsent(finding.check(), check -> new ArrayList<>())
                                .add(finding)));
        return byCheck.entrySet().stream()
                .map(entry -> new Group(entry.getKey(), entry.getValue()))
                .sorted(Comparator.comparingInt(group -> -group.severity()))
                .toList();
    }

    /** Returns the groups that did not pass, without the findings that are shown under their root cause. */
    public List<Group> rootCauseGroups() {
        List<Finding> all = allFindings();
        return groups().stream()
                .map(group -> new Group(
                        group.check(),
                        group.findings().stream()
                                .filter(finding -> !finding.followsFromAny(all))
                                .toList()))
                .filter(group -> group.worstStatus() != Status.OK)
                .toList();
    }

    List<Finding> allFindings() {
        return state.get().report().map(Report::findings).orElse(List.of());
    }

    public boolean isAccepted(Finding finding) {
        return finding.isAccepted(decisions());
    }

    /** Accepts should-fix findings or withdraws the acceptance. Each is recorded in the draft under its own ID. */
    public void accept(List<Finding> findings, boolean accepted) {
        List<String> ids = findings.stream()
                .flatMap(finding -> finding.acceptanceIds().stream())
                .toList();
        model.edit(draft -> draft.withDecisions(draft.decisions().toggleAccepted(ids, accepted)));
    }

    ReadOnlyObjectProperty<ClusterDraft> draftProperty() {
        return model.draftProperty();
    }

    PreflightDecisions decisions() {
        return model.get().decisions();
    }

    /** Returns the number of checks with findings that Hearth will remediate. */
    public long remediatedCheckCount() {
        return groups().stream()
                .filter(group ->
                        group.findings().stream().anyMatch(finding -> finding.isRemediationSelected(decisions())))
                .count();
    }

    /** Returns whether the user selected this remediation. */
    public boolean isRemediationSelected(RemediationOffer remediation) {
        return decisions().remediations().contains(remediation.id());
    }

    /** Selects or deselects a remediation. A selected one becomes a step of the plan. */
    public void selectRemediation(RemediationOffer remediation, boolean enabled) {
        model.edit(
                draft -> draft.withDecisions(draft.decisions().toggleRemediations(List.of(remediation.id()), enabled)));
    }

    /**
     * Returns the problem that prevents building on the draft's machines, or empty if their preflight checks passed.
     */
    public Optional<Problem> findBlocker() {
        Problem unchecked = Problem.blocking(ProblemCode.CHECKS_OPEN, Map.of()).withField(FindingFieldMapper.CHECKS);
        return !isResultCurrent()
                ? Optional.of(unchecked)
                : unresolvedFindings().isEmpty()
                        ? Optional.empty()
                        : Optional.of(unchecked
                                .withArg("code", "found")
                                .withArg(
                                        "count",
                                        String.valueOf(unresolvedFindings().size())));
    }

    /** Reduces a spec to the part on which the checks depend. */
    private static ClusterSpec checkedPart(ClusterSpec spec) {
        return new ClusterSpec(
                spec.name(),
                spec.addresses(),
                null,
                spec.nodes(),
                null,
                spec.sources(),
                StepOrder.KEEP,
                PreflightDecisions.NONE);
    }

    /** The phases of the checks, each of which is displayed differently. */
    public enum Phase {
        NOT_RUN,
        RUNNING,
        FINISHED
    }

    /**
     * The state of the checks.
     *
     * @param report the last report, which is kept while the next run is in progress
     * @param checkedSpec the spec to which the report applies
     */
    public record State(Phase phase, Optional<Report> report, Optional<ClusterSpec> checkedSpec) {
        public static final State NONE = new State(Phase.NOT_RUN, Optional.empty(), Optional.empty());

        /** Reports each node's SSH connection result, once the checks have finished. */
        public void forEachConnectionResult(BiConsumer<NodeSpec, NodeConnectionStatus> consumer) {
            if (phase != Phase.FINISHED || report.isEmpty()) {
                return;
            }
            for (NodeSpec node : checkedSpec.map(ClusterSpec::nodes).orElse(List.of())) {
                // When a node is added, the report lists an existing node only while it has a problem.
                consumer.accept(
                        node,
                        report.get().findings().stream()
                                .filter(finding -> finding.node().equals(node.name())
                                        && finding.check().equals(SSH))
                                .findFirst()
                                .map(finding -> Optional.ofNullable(finding.problem())
                                        .map(NodeConnectionStatus::failed)
                                        .orElse(NodeConnectionStatus.of(NodeConnectionStatus.State.CONNECTED)))
                                .orElse(NodeConnectionStatus.UNTESTED));
            }
        }
    }

    /** Merges findings into one problem that names all their nodes. Empty if the first finding has no problem. */
    public static Optional<Problem> mergedProblem(List<Finding> findings) {
        String nodes = String.join(", ", findings.stream().map(Finding::node).toList());
        return Optional.ofNullable(findings.getFirst().problem()).map(problem -> {
            Problem merged = problem;
            for (String argument : List.of("node", "host")) {
                merged = findings.size() > 1
                                && findings.getFirst()
                                        .node()
                                        .equals(problem.args().get(argument))
                        ? merged.withArg(argument, nodes)
                        : merged;
            }
            return merged;
        });
    }

    /** The findings of one check across the nodes. */
    public record Group(String check, List<Finding> findings) {
        public Group {
            findings = List.copyOf(findings);
        }

        public Status worstStatus() {
            return findings.stream()
                    .map(Finding::status)
                    .max(Comparator.comparingInt(Group::severity))
                    .orElse(Status.OK);
        }

        /**
         * Groups the findings by status, worst first. Findings that can block the build are further split by their
         * measured value and by the user's decision about them.
         */
        public List<List<Finding>> groupByResult(PreflightDecisions decisions) {
            Map<String, List<Finding>> buckets = new LinkedHashMap<>();
            findings.stream()
                    .sorted(Comparator.comparingInt(finding -> -severity(finding.status())))
                    .forEach(finding -> buckets.computeIfAbsent(
                                    finding.status()
                                            + (severity(finding.status()) > severity(Status.NOT_CHECKED)
                                                    ? finding.isRemediationSelected(decisions) + " "
                                                            + finding.isAccepted(decisions) + finding.found()
                                                    : ""),
                                    key -> new ArrayList<>())
                            .add(finding));
            return List.copyOf(buckets.values());
        }

        /** Groups the findings whose problems differ only in values and nodes. */
        public List<List<Finding>> groupByProblem() {
            Map<String, List<Finding>> buckets = new LinkedHashMap<>();
            for (Finding finding : findings) {
                Problem problem = finding.problem();
                if (problem != null) {
                    buckets.computeIfAbsent(
                                    problem.code() + " " + problem.severity() + " "
                                            + problem.args().get("code"),
                                    key -> new ArrayList<>())
                            .add(finding);
                }
            }
            return List.copyOf(buckets.values());
        }

        /** Returns whether grouped nodes have different values. */
        public boolean hasHiddenValues() {
            return groupByResult(PreflightDecisions.NONE).stream()
                    .anyMatch(bucket ->
                            bucket.stream().map(Finding::found).distinct().count() > 1);
        }

        int severity() {
            return severity(worstStatus());
        }

        private static int severity(Status status) {
            return switch (status) {
                case OK -> 0;
                case INFO -> 1;
                case NOT_CHECKED -> 2;
                case SHOULD_FIX -> 3;
                case BLOCKING -> 4;
            };
        }
    }
}
