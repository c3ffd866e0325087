// SPDX-License-Identifier: Apache-2.0
package dev.hearth.ui.page.nodes.ssh;

import dev.hearth.domain.cluster.ClusterDraft;
import dev.hearth.domain.cluster.ClusterDraft.Node;
import dev.hearth.domain.cluster.ClusterDraftValidator;
import dev.hearth.domain.cluster.NodeSpec;
import dev.hearth.domain.cluster.SshAccess;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.domain.problem.ProblemException;
import dev.hearth.port.RemoteCommand;
import dev.hearth.port.RemoteHosts;
import dev.hearth.ui.hostkey.HostKeyConfirmation;
import dev.hearth.ui.wizard.BackgroundTask;
import dev.hearth.ui.wizard.PageContext;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javafx.collections.FXCollections;
import javafx.collections.ObservableMap;
import org.jspecify.annotations.Nullable;

/** Tests whether Hearth can log in to a node and run commands as root. Failures are reported at the relevant field. */
public final class SshConnectionTestViewModel {
    private static final RemoteCommand ROOT_CHECK =
            RemoteCommand.of("may-work", "true").asRoot();

    private final PageContext context;
    private final RemoteHosts remoteHosts;
    private final HostKeyConfirmation hostKeyCheck;
    private final SshProblemFields problemFields;
    private final ObservableMap<String, NodeConnectionStatus> states = FXCollections.observableHashMap();
    private final Map<String, SshAccess> testedAccess = new HashMap<>();
    private final Map<String, RunningTest> runningTests = new HashMap<>();

    /**
     * A test in progress.
     *
     * @param previousStatus the status to restore if the test is stopped
     */
    private record RunningTest(BackgroundTask work, NodeConnectionStatus previousStatus) {}

    public SshConnectionTestViewModel(
            PageContext context,
            HostKeyConfirmation hostKeyCheck,
            SshProblemFields problemFields,
            RemoteHosts remoteHosts) {
        this.remoteHosts = remoteHosts;
        this.context = context;
        this.hostKeyCheck = hostKeyCheck;
        this.problemFields = problemFields;
        context.draft().draftProperty().addListener((observable, oldValue, newValue) -> invalidateChanged());
    }

    /** Returns the statuses by node name. */
    public ObservableMap<String, NodeConnectionStatus> states() {
        return states;
    }

    public NodeConnectionStatus statusOf(Node node) {
        return states.getOrDefault(node.name(), NodeConnectionStatus.UNTESTED);
    }

    /**
     * Returns the validated settings of a node, even if the input on another page is incomplete. Empty if the node's
     * own input is incomplete.
     */
    public Optional<NodeSpec> spec(int index) {
        ClusterDraft draft = context.draft().get();
        if (context.draft().spec().isPresent()) {
            return context.draft().spec().map(spec -> spec.nodes().get(index));
        }
        ClusterDraft singleNodeDraft = SingleNodeDraft.of(
                draft.withName("test"),
                SingleNodeDraft.withPlaceholderAddress(draft.nodes().get(index)));
        return Optional.ofNullable(
                        ClusterDraftValidator.validate(singleNodeDraft).spec())
                .map(spec -> spec.firstServer());
    }

    /** Records a connection result from the preflight checks, so that it need not be tested again. */
    public void recordResult(NodeSpec node, NodeConnectionStatus result) {
        if (!runningTests.containsKey(node.name())) {
            testedAccess.put(node.name(), node.access());
            setStatus(node.name(), result);
        }
    }

    /** Tests a node unless it is already being tested. */
    public void test(NodeSpec node) {
        if (runningTests.containsKey(node.name())) {
            return;
        }
        BackgroundTask work = new BackgroundTask(context.background(), context.ui());
        runningTests.put(
                node.name(), new RunningTest(work, states.getOrDefault(node.name(), NodeConnectionStatus.UNTESTED)));
        testedAccess.put(node.name(), node.access());
        setStatus(node.name(), NodeConnectionStatus.of(NodeConnectionStatus.State.TESTING));
        // Connect even if the user rejected the host key: the attempt then fails before login and reports the reason.
        hostKeyCheck.ensureTrusted(List.of(node), work, trusted -> work.run(() -> connect(node, work)));
    }

    /** Stops a node's test and restores the previous status. */
    public boolean stop(String name) {
        @Nullable RunningTest running = runningTests.remove(name);
        if (running == null) {
            return false;
        }
        running.work().cancel();
        hostKeyCheck.withdrawCancelled();
        setStatus(name, running.previousStatus());
        return true;
    }

    public boolean stop() {
        List<String> running = List.copyOf(runningTests.keySet());
        running.forEach(this::stop);
        return !running.isEmpty();
    }

    /** Discards all results when another cluster is opened. */
    public void reset() {
        stop();
        testedAccess.clear();
        states.clear();
        publishProblems();
    }

    private void connect(NodeSpec node, BackgroundTask work) {
        NodeConnectionStatus result;
        try {
            var _ = remoteHosts.connect(node.access()).run(ROOT_CHECK);
            result = NodeConnectionStatus.of(NodeConnectionStatus.State.CONNECTED);
        } catch (ProblemException e) {
            result = e.problem().code() == ProblemCode.SSH_HOST_KEY_UNKNOWN
                    ? NodeConnectionStatus.of(NodeConnectionStatus.State.UNTRUSTED)
                    : NodeConnectionStatus.failed(e.problem());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return;
        }
        NodeConnectionStatus finalResult = result;
        work.publish(() -> finish(node.name(), finalResult));
    }

    private void finish(String name, NodeConnectionStatus result) {
        runningTests.remove(name);
        setStatus(name, result);
    }

    private void setStatus(String name, NodeConnectionStatus state) {
        states.put(name, state);
        publishProblems();
    }

    /** Marks nodes as untested if their SSH settings have changed. */
    private void invalidateChanged() {
        if (testedAccess.isEmpty()) {
            return;
        }
        Map<String, SshAccess> currentAccess = new HashMap<>();
        for (int index = 0; index < context.draft().get().nodes().size(); index++) {
            spec(index).ifPresent(node -> currentAccess.put(node.name(), node.access()));
        }
        List<String> changed = testedAccess.entrySet().stream()
                .filter(entry -> !entry.getValue().equals(currentAccess.get(entry.getKey())))
                .map(Map.Entry::getKey)
                .toList();
        for (String name : changed) {
            stop(name);
            testedAccess.remove(name);
            states.remove(name);
        }
        publishProblems();
    }

    private void publishProblems() {
        List<Problem> problems = new ArrayList<>();
        List<Node> nodes = context.draft().get().nodes();
        for (int index = 0; index < nodes.size(); index++) {
            Node node = nodes.get(index);
            @Nullable SshAccess access = testedAccess.get(node.name());
            Optional<Problem> problem = statusOf(node).problem();
            if (access != null && problem.isPresent()) {
                problems.addAll(problemFields.attachToFields(problem.get(), index, node, access));
            }
        }
        context.draft().reportProblems("connections", problems);
    }
}
