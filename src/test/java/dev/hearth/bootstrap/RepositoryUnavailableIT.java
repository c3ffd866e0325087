// SPDX-License-Identifier: Apache-2.0
package dev.hearth.bootstrap;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearth.cli.ExitCodes;
import dev.hearth.domain.cluster.ClusterDraft;
import dev.hearth.domain.cluster.ClusterSpec;
import dev.hearth.domain.problem.Problem;
import dev.hearth.domain.problem.ProblemCode;
import dev.hearth.domain.problem.RetryHint;
import dev.hearth.engine.plan.StepId;
import dev.hearth.engine.state.RunEvent;
import dev.hearth.port.GitRemoteFactory;
import dev.hearth.provision.step.PlatformStepIds;
import dev.hearth.simulator.fault.SimulatedFault;
import dev.hearth.support.VerificationCache;
import dev.hearth.ui.Workbench;
import dev.hearth.ui.dryrun.DeferredSteps;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A node can join even if the repository is unavailable. A later repair updates the repository. */
@Timeout(180)
class RepositoryUnavailableIT extends AbstractCommandTest {
    private ClusterDraft threeNodeDraft() {
        ClusterDraft draft = workbench.initialDraft();
        return draft.withNodes(draft.nodes().subList(0, 3))
                .withPlatform(draft.platform()
                        .withGit(new ClusterDraft.Git("ssh", "git@git.example.com:ann/home.git", "", "", "")));
    }

    private void build() throws Exception {
        workbench.planFiles().write(threeNodeDraft(), Path.of(plan));
        assertEquals(ExitCodes.OK, run("apply", plan, "--accept-new-host-keys"), this::output);
    }

    @Test
    void addsNodeWhileRepositoryIsUnavailable() throws Exception {
        build();
        workbench.homelab().setFault(SimulatedFault.GIT_HOST_KEY_CHANGED, true);
        assertEquals(
                ExitCodes.OK,
                run("add-node", plan, "--name", "node4", "--host", "192.168.5.14", "--accept-new-host-keys"),
                this::output);
        assertTrue(out.toString().contains("the Git repository will not be updated"), this::output);
        assertEquals(List.of("node1", "node2", "node3", "node4"), nodeNames());
        workbench.homelab().setFault(SimulatedFault.GIT_HOST_KEY_CHANGED, false);
        assertEquals(ExitCodes.OK, run("repair", plan), this::output);
    }

    /** While a node is waiting to join, a dry run assumes that an unreachable host comes up later. */
    @Test
    void detectsUnreachableGitHostBeforeJoin() throws Exception {
        build();
        GitRemoteFactory unreachable = new FailFastGitRemotes(
                workbench.git(),
                Problem.blocking(ProblemCode.GIT_UNREACHABLE, Map.of("host", "git.example.com"))
                        .withRetry(RetryHint.SOON));
        Workbench workbenchWithoutGit = (Workbench) Proxy.newProxyInstance(
                Workbench.class.getClassLoader(),
                new Class<?>[] {Workbench.class},
                (proxy, method, arguments) ->
                        method.getName().equals("git") ? unreachable : method.invoke(workbench, arguments));
        ClusterDraft.Node node4 = new ClusterDraft.Node("node4", "192.168.5.14", "", "", "", ClusterDraft.Ssh.empty());
        ClusterSpec expandedSpec = Objects.requireNonNull(workbench
                .check(threeNodeDraft()
                        .withNodes(Stream.concat(threeNodeDraft().nodes().stream(), Stream.of(node4))
                                .toList()))
                .spec());
        workbench
                .hosts()
                .pin(
                        expandedSpec.nodes().getLast().access(),
                        workbench
                                .hosts()
                                .fetchHostKey(expandedSpec.nodes().getLast().access()));
        Workbench.PreparedPlan prepared = new WorkbenchOperations(new WorkbenchPlanFactory(
                        workbenchWithoutGit,
                        workbench.hosts(),
                        workbench.homelab().apis(),
                        VerificationCache.inMemory()))
                .addNode(expandedSpec);
        Map<StepId, Problem> failed = new ConcurrentHashMap<>();
        assertEquals(
                RunEvent.Outcome.FAILED,
                workbench
                        .start(
                                prepared,
                                RunEvent.Mode.DRY_RUN,
                                entry -> {
                                    if (entry.event() instanceof RunEvent.StepFailed failure) {
                                        failed.put(failure.step(), failure.problem());
                                    }
                                },
                                line -> {})
                        .await());
        DeferredSteps postponed = DeferredSteps.of(failed, prepared.plan());
        assertEquals(failed.keySet(), postponed.steps());
        assertTrue(prepared.without(postponed.steps())
                .plan()
                .ordinal(PlatformStepIds.REPOSITORY)
                .isEmpty());
        assertTrue(
                prepared.without(postponed.steps())
                        .plan()
                        .ordinal(PlatformStepIds.RECOVERY_KIT_COMPLETE)
                        .isPresent(),
                failed::toString);
    }
}
