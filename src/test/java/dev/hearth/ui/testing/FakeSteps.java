// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.testing;

import dev.hearth.domain.cluster.ClusterSpec;
import dev.hearth.domain.cluster.NodeSpec;
import dev.hearth.domain.message.LocalizableMessage;
import dev.hearth.domain.message.StepObservation;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.engine.plan.Edge;
import dev.hearth.engine.plan.Plan;
import dev.hearth.engine.plan.PlannedChange;
import dev.hearth.engine.plan.ProbeResult;
import dev.hearth.engine.plan.RetryPolicy;
import dev.hearth.engine.plan.Step;
import dev.hearth.engine.plan.StepContext;
import dev.hearth.engine.plan.StepId;
import dev.hearth.engine.plan.StepInfo;
import dev.hearth.engine.state.RunEvent;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** A small plan that resembles the build plan, for screenshots and UI tours. */
final class FakeSteps {
    private FakeSteps() {}

    static Plan plan(ClusterSpec spec) {
        List<Step> steps = new ArrayList<>();
        steps.add(step(
                "download-k3s-amd64",
                "downloads",
                null,
                List.of(),
                change(PlannedChange.Verb.DOWNLOAD, "k3s v1.36.3+k3s1 (amd64)", "desktop")));
        String first = spec.firstServer().name();
        for (NodeSpec node : spec.nodes()) {
            String name = node.name();
            steps.add(step(name + "/connect", "nodes", name, List.of()));
            steps.add(step(
                    name + "/upload-k3s",
                    "k3s",
                    name,
                    List.of(name + "/connect", "download-k3s-amd64"),
                    change(PlannedChange.Verb.UPLOAD, "/usr/local/bin/k3s", name),
                    change(PlannedChange.Verb.UPLOAD, "/usr/local/lib/hearth/install.sh", name)));
            steps.add(step(
                    name + "/config",
                    "k3s",
                    name,
                    List.of(name + "/connect"),
                    change(PlannedChange.Verb.WRITE, "/etc/rancher/k3s/config.yaml", name)));
            boolean isFirstServer = name.equals(first);
            steps.add(step(
                    name + (isFirstServer ? "/start-server" : "/join-server"),
                    isFirstServer ? "k3s" : "join",
                    name,
                    isFirstServer
                            ? List.of(name + "/upload-k3s", name + "/config")
                            : List.of(name + "/upload-k3s", name + "/config", "vip"),
                    change(PlannedChange.Verb.INSTALL, "k3s.service", name),
                    change(
                            isFirstServer ? PlannedChange.Verb.START : PlannedChange.Verb.JOIN,
                            isFirstServer ? "k3s server" : "etcd member " + name,
                            name)));
        }
        steps.add(step(
                "kube-vip",
                "kube-vip",
                null,
                List.of(first + "/start-server"),
                change(PlannedChange.Verb.CREATE, "DaemonSet kube-system/kube-vip-ds", "cluster"),
                change(PlannedChange.Verb.CREATE, "ClusterRole system:kube-vip-role", "cluster")));
        steps.add(step("vip", "kube-vip", null, List.of("kube-vip")));
        steps.add(step(
                "kubeconfig",
                "finish",
                null,
                List.of("vip"),
                change(PlannedChange.Verb.WRITE, "kubeconfig", "desktop")));
        return Plan.of(steps, true);
    }

    static List<RunEvent> successfulRunEvents(Plan plan, RunEvent.Mode mode) {
        List<RunEvent> events = new ArrayList<>();
        events.add(new RunEvent.RunStarted(
                plan.fingerprint(),
                mode,
                plan.steps().stream().map(step -> step.info().id()).toList()));
        for (Step step : plan.steps()) {
            StepId id = step.info().id();
            List<PlannedChange> changes = ((StubStep) step).changes();
            events.add(new RunEvent.StepProbing(id));
            if (changes.isEmpty()) {
                events.add(
                        new RunEvent.StepSatisfied(id, StepObservation.of(LocalizableMessage.verbatim("as planned"))));
            } else if (mode == RunEvent.Mode.DRY_RUN) {
                events.add(new RunEvent.StepWouldAct(id, LocalizableMessage.verbatim("missing"), changes, false));
            } else {
                events.add(new RunEvent.StepActing(id, 1, LocalizableMessage.verbatim("missing"), changes));
                events.add(new RunEvent.StepDone(
                        id, StepObservation.of(LocalizableMessage.verbatim("as planned")), Duration.ofSeconds(2)));
            }
        }
        events.add(new RunEvent.RunEnded(RunEvent.Outcome.READY, Duration.ofSeconds(72)));
        return events;
    }

    /**
     * Returns the events of a dry run that is denied access. If the nodes are inaccessible, all steps that do not run
     * on the workstation are skipped. If the Git repository is inaccessible, only the last step fails, and the newest
     * node has pending changes.
     */
    static List<RunEvent> accessDeniedEvents(Plan plan, Problem problem) {
        List<RunEvent> events = new ArrayList<>();
        if (problem.code() == ProblemCode.GIT_TOKEN_MISSING) {
            String newest = plan.steps().stream()
                    .map(step -> step.info().node())
                    .filter(Objects::nonNull)
                    .reduce("", (first, last) -> last);
            for (Step step : plan.steps()) {
                StepId id = step.info().id();
                List<PlannedChange> changes = ((StubStep) step).changes();
                events.add(
                        id.equals(plan.steps().getLast().info().id())
                                ? new RunEvent.StepFailed(id, problem)
                                : newest.equals(step.info().node()) && !changes.isEmpty()
                                        ? new RunEvent.StepWouldAct(
                                                id, LocalizableMessage.verbatim("missing"), changes, false)
                                        : new RunEvent.StepSatisfied(
                                                id, StepObservation.of(LocalizableMessage.verbatim("as planned"))));
            }
            events.add(new RunEvent.RunEnded(RunEvent.Outcome.FAILED, Duration.ofSeconds(2)));
            return events;
        }
        events.add(new RunEvent.RunStarted(
                plan.fingerprint(),
                RunEvent.Mode.DRY_RUN,
                plan.steps().stream().map(step -> step.info().id()).toList()));
        StepId connectStep = StepId.of("node1/connect");
        for (Step step : plan.steps()) {
            StepId id = step.info().id();
            events.add(new RunEvent.StepProbing(id));
            events.add(
                    id.value().endsWith("/connect")
                            ? new RunEvent.StepFailed(id, problem)
                            : id.value().startsWith("download")
                                    ? new RunEvent.StepSatisfied(
                                            id, StepObservation.of(LocalizableMessage.verbatim("as planned")))
                                    : new RunEvent.StepSkipped(id, connectStep));
        }
        events.add(new RunEvent.RunEnded(RunEvent.Outcome.FAILED, Duration.ofSeconds(2)));
        return events;
    }

    private static PlannedChange change(PlannedChange.Verb verb, String subject, String target) {
        return new PlannedChange(verb, subject, target);
    }

    private static Step step(
            String id, String component, @Nullable String node, List<String> dependencies, PlannedChange... changes) {
        List<Edge> edges = dependencies.stream()
                .map(earlier -> Edge.hard(StepId.of(earlier), "edge.test"))
                .toList();
        return new StubStep(
                new StepInfo(StepId.of(id), component, node, edges, Set.of(), RetryPolicy.immediate("test")),
                List.of(changes));
    }

    private record StubStep(StepInfo info, List<PlannedChange> changes) implements Step {
        @Override
        public ProbeResult probe(StepContext context) {
            return ProbeResult.satisfied(LocalizableMessage.verbatim("as planned"));
        }

        @Override
        public void apply(StepContext context) {}
    }
}
